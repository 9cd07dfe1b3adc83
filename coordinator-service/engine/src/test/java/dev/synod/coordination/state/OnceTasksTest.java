package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.RunView.Verdict;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Does the state know for good which tasks have run once, and still run new ones? */
class OnceTasksTest {

    private static final Outcome FORGOTTEN = new Outcome.AlreadyClaimed(Optional.empty());

    private Play play = new Play();
    private SessionId session = play.open("p");

    @AfterEach
    void theStateHasNoContradiction() {
        play.coordination.check();
    }

    private void begin(Quotas quotas, Rules rules) {
        play = new Play(quotas, rules);
        session = play.open("p");
    }

    private Outcome runAndDelete(String name, Instant firing, Verdict verdict) {
        var job = new JobName(name);
        var claimed = play.sayUnchecked(new Command.ClaimRun(job, firing, session, "p", 3));
        play.sayUnchecked(new Command.FinishRun(
                job, firing, FencingToken.grantedAt(play.position()), verdict, Optional.empty()));
        play.sayUnchecked(new Command.DeleteJob(job));
        return claimed;
    }

    private Outcome once(String name) {
        return runAndDelete(name, RunView.ONCE, Verdict.SUCCEEDED);
    }

    private boolean hasRunOnce(String name) {
        return play.coordination.hasRunOnce(new JobName(name));
    }

    @Test
    void shortMemoryForgetsNoTaskAndBarsNoNewOne() {
        for (int task = 0; task < 3_000; task++) {
            once("task-" + task);
        }
        play.say(new Command.SetMemoryLimit(1));
        for (int decree = 0; decree < 100; decree++) {
            play.say(new Command.DeleteJob(new JobName("none")));
        }
        play.say(new Command.SetMemoryLimit(64L << 20));

        assertThat(hasRunOnce("task-0")).isTrue();
        assertThat(once("task-0")).isEqualTo(FORGOTTEN);
        assertThat(once("new")).isInstanceOf(Outcome.RunFound.class);
    }

    @Test
    void scheduledJobsAreForgottenFirstAndARefusedTaskDoesNotCountAsDone() {
        begin(Quotas.STANDARD.withFormerNames(2), Rules.LEVEL_12);
        once("seed");
        runAndDelete("a", Instant.ofEpochSecond(1), Verdict.SUCCEEDED);
        runAndDelete("b", Instant.ofEpochSecond(2), Verdict.SUCCEEDED);

        assertThat(hasRunOnce("seed")).isTrue();
        assertThat(once("new")).isEqualTo(FORGOTTEN);
        assertThat(hasRunOnce("new")).isFalse();
    }

    @Test
    void level11ForgetsTasksFirst() {
        begin(Quotas.STANDARD.withFormerNames(2), Rules.LEVEL_11);
        once("seed");
        runAndDelete("a", Instant.ofEpochSecond(1), Verdict.SUCCEEDED);
        runAndDelete("b", Instant.ofEpochSecond(2), Verdict.SUCCEEDED);

        assertThat(hasRunOnce("seed")).isFalse();
    }

    @Test
    void aDeletedTaskThatHasNotSucceededDoesNotCountAsDone() {
        runAndDelete("seed", RunView.ONCE, Verdict.FAILED);

        assertThat(hasRunOnce("seed")).isFalse();
        assertThat(once("seed")).isEqualTo(FORGOTTEN);
    }

    @Test
    void beyondTheLimitOnlyNewTasksAreRefused() {
        for (int task = 0; task < RunTable.MOST_ONCE; task++) {
            assertThat(once("task-" + task)).isInstanceOf(Outcome.RunFound.class);
        }

        assertThat(once("new")).isInstanceOf(Outcome.QuotaReached.class);
        assertThat(once("task-0")).isEqualTo(FORGOTTEN);
        assertThat(hasRunOnce("task-0")).isTrue();
        assertThat(runAndDelete("nightly", Instant.ofEpochSecond(1), Verdict.SUCCEEDED))
                .isInstanceOf(Outcome.RunFound.class);
    }
}

package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The runs of a frequent job have filled their share of the memory, and a new job begins. */
class FullHistoryTest {

    private static final JobName FREQUENT = new JobName("frequent");
    private static final JobName NEW = new JobName("new");

    private final Play play = new Play();
    private final SessionId session = play.open("p");

    private void fillAndBegin(Rules rules) {
        play.rules = rules;
        play.say(new Command.SetMemoryLimit(1 << 20));
        IntStream.range(1, 600).forEach(firing -> run(FREQUENT, firing, RunView.Verdict.SUCCEEDED));
        assertThat(runs(FREQUENT)).hasSizeBetween(100, 590);
        run(NEW, 1, RunView.Verdict.FAILED);
        IntStream.range(8, 13).forEach(firing -> run(NEW, firing, RunView.Verdict.SUCCEEDED));
        play.coordination.check();
    }

    private void run(JobName job, int second, RunView.Verdict verdict) {
        var firing = Instant.ofEpochSecond(second);
        var claimed = (Outcome.RunFound) play.sayUnchecked(new Command.ClaimRun(job, firing, session, "p", 1));
        play.sayUnchecked(new Command.FinishRun(job, firing, claimed.run().token(), verdict, Optional.empty()));
    }

    private List<RunView> runs(JobName job) {
        return play.coordination.runs(job, Optional.empty(), 1_000);
    }

    @Test
    void theJobWithMostRunsMakesRoomUntilBothHaveAsMany() {
        fillAndBegin(Rules.LEVEL_13);

        assertThat(runs(NEW)).hasSize(6);
        assertThat(play.coordination.mayHaveForgottenRun(NEW, Instant.ofEpochSecond(2))).isFalse();
        assertThat(play.coordination.jobsWithShortHistory()).isEmpty();

        int all = runs(NEW).size() + runs(FREQUENT).size();
        IntStream.range(13, 600).forEach(firing -> run(NEW, firing, RunView.Verdict.SUCCEEDED));
        assertThat(runs(NEW).size() + runs(FREQUENT).size()).isEqualTo(all);
        assertThat(runs(FREQUENT).size() - runs(NEW).size()).isBetween(0, 1);
    }

    @Test
    void atLevel12TheNewJobKeepsOneRunAndIsNamedForIt() {
        fillAndBegin(Rules.LEVEL_12);

        assertThat(runs(NEW)).hasSize(1);
        assertThat(play.coordination.jobsWithShortHistory()).containsExactly(NEW);
    }
}

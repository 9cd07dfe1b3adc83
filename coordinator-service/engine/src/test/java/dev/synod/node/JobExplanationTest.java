package dev.synod.node;

import static dev.synod.node.People.codes;
import static dev.synod.node.People.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.PauseRequest;
import dev.synod.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why did this job not run, or why did it run twice? */
class JobExplanationTest {

    private final People people = new People();
    private final String a = people.session("a");
    private final Instant firing = people.now();

    private void pause(String reason) {
        var body = new PauseRequest(Optional.of(reason));
        people.done(people.runs().pause("invoices", body, "anna", people.request()));
    }

    private void resume() {
        people.done(people.runs().resume("invoices", "anna", people.request()));
    }

    @Test
    void nobodyEverRanIt() {
        assertThat(codes(people.whyJob("invoices", Optional.empty()))).containsExactly("never-claimed");
    }

    @Test
    void itRunsNow() {
        people.claim("invoices", firing, a);
        people.advance(Duration.ofMinutes(5));

        var why = people.whyJob("invoices", Optional.empty());

        assertThat(why.answer()).isEqualTo("It is running at a, for 5 minutes now.");
        assertThat(codes(why)).containsExactly("running");
    }

    @Test
    void itFailed() {
        people.finish(people.claim("invoices", firing, a), "failed", "no paper");

        var failed = reason(people.whyJob("invoices", Optional.of(firing)), "failed");

        assertThat(failed.text()).contains("failed at a", "no paper");
        assertThat(failed.remedy().orElseThrow()).contains("log of a");
    }

    @Test
    void itSucceeded() {
        people.finish(people.claim("invoices", firing, a), "succeeded", "812 rows");

        assertThat(codes(people.whyJob("invoices", Optional.of(firing)))).containsExactly("succeeded");
    }

    @Test
    void itIsPaused() {
        people.finish(people.claim("invoices", firing, a), "succeeded", "812 rows");
        pause("the printer burns");
        people.advance(Duration.ofMinutes(2));

        var why = people.whyJob("invoices", Optional.empty());

        assertThat(why.answer()).isEqualTo("It has been paused for 2 minutes, by anna.");
        assertThat(codes(why)).containsExactly("paused", "succeeded");
        assertThat(why.reasons().getFirst().remedy()).contains("synod resume invoices");
    }

    @Test
    void itWasPausedThen() {
        pause("the printer burns");
        people.advance(Duration.ofMinutes(1));
        var missed = people.now();
        people.advance(Duration.ofMinutes(1));
        resume();

        var why = people.whyJob("invoices", Optional.of(missed));

        assertThat(codes(why)).containsExactly("was-paused");
        assertThat(why.reasons().getFirst().text()).contains("anna (\"the printer burns\")");
    }

    @Test
    void itRanTwiceBecauseItsFirstRunnerLostItsSession() {
        people.claim("invoices", firing, people.session("dying", "2s"));
        people.advance(Duration.ofSeconds(10));
        assertThat(codes(people.whyJob("invoices", Optional.empty()))).containsExactly("abandoned");

        people.claim("invoices", firing, a);
        var why = people.whyJob("invoices", Optional.of(firing));

        assertThat(codes(why)).containsExactly("running", "began-again");
        assertThat(reason(why, "began-again").text()).contains("It began 2 times", "dying lost its session");
    }

    @Test
    void itsAttemptsAreUsedUp() {
        for (int attempt = 0; attempt < 2; attempt++) {
            people.claim("invoices", firing, people.session("dying", "2s"));
            people.advance(Duration.ofSeconds(10));
        }

        var why = people.whyJob("invoices", Optional.of(firing));

        assertThat(why.answer()).endsWith("was abandoned, and has no attempts left.");
        assertThat(codes(why)).containsExactly("attempts-used-up", "began-again");
    }

    @Test
    void anotherRunWasInProgress() {
        var before = people.now();
        people.advance(Duration.ofMinutes(1));
        var run = people.claim("invoices", firing, a);
        people.advance(Duration.ofMinutes(1));
        var meanwhile = people.now();
        people.advance(Duration.ofMinutes(1));
        people.finish(run, "succeeded", "at last");
        people.advance(Duration.ofMinutes(1));

        assertThat(codes(people.whyJob("invoices", Optional.of(before.plusSeconds(1))))).containsExactly("not-claimed");
        assertThat(codes(people.whyJob("invoices", Optional.of(meanwhile))))
                .containsExactly("other-run-in-progress", "not-claimed");
        assertThat(codes(people.whyJob("invoices", Optional.of(people.now())))).containsExactly("not-claimed");
    }

    @Test
    void itRanBeforeTheJobWasDeleted() {
        people.finish(people.claim("invoices", firing, a), "succeeded", "812 rows");
        people.done(people.runs().delete("invoices", people.request()));

        assertThat(codes(people.whyJob("invoices", Optional.of(firing)))).containsExactly("no-longer-stored");
    }

    @Test
    void itIsNotDueOrOlderThanAllThatIsStored() {
        people.finish(people.claim("invoices", firing, a), "succeeded", "812 rows");

        assertThat(codes(people.whyJob("invoices", Optional.of(firing.plusSeconds(60))))).containsExactly("not-due");
        assertThat(codes(people.whyJob("invoices", Optional.of(firing.minusSeconds(60)))))
                .containsExactly("no-longer-stored");
    }

    @Test
    void aJobThatRunsSaysWhyItIsNotDeleted() {
        people.claim("busy", people.now(), people.session("runner"));

        assertThat(people.runs().delete("busy", people.request()))
                .isInstanceOfSatisfying(Result.Failed.class, refused -> {
                    assertThat(refused.problem().detail()).contains("delete it when that run has ended");
                    assertThat(refused.problem().fields()).containsKey("run");
                });
    }
}

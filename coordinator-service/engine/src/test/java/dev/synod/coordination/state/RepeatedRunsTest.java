package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RequestView.Force;
import dev.synod.coordination.RunView;
import dev.synod.coordination.RunView.Verdict;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests and retries: {@code AGAIN_ONLY_ON_REQUEST}, {@code REQUEST_USED_ONCE} and {@code SUCCESS_NEEDS_FORCE}. */
class RepeatedRunsTest {

    private static final JobName BILL = new JobName("bill");
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final Play play = new Play(Quotas.STANDARD.with(new Quotas.OfRuns(9, 3)));
    private final SessionId p = play.open("p");
    private final SessionId q = play.open("q");

    @AfterEach
    void theStateIsReadAsItWasWritten() {
        var read = CoordinationState.read(ByteBuffer.wrap(play.coordination.write()));

        assertThat(read.history(BILL, Optional.empty(), 9)).isEqualTo(history());
    }

    private JobHistory history() {
        return play.coordination.history(BILL, Optional.empty(), 9);
    }

    private static Command.ClaimRun claimOf(Instant firing, SessionId session) {
        return new Command.ClaimRun(BILL, firing, session, "runner", 2, Command.Overlap.REFUSED);
    }

    private static RunView run(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.RunFound.class);
        return ((Outcome.RunFound) outcome).run();
    }

    private static Command.FinishRun end(RunView run, Verdict verdict) {
        return new Command.FinishRun(BILL, run.firing(), run.token(), verdict, Optional.empty());
    }

    private RunView ran(Instant firing, Verdict verdict) {
        return run(play.say(end(run(play.say(claimOf(firing, p))), verdict)));
    }

    private Outcome ask(Instant firing, Force force, Optional<String> key) {
        return play.say(new Command.RequestRun(BILL, firing, new RequestView.Asked("anna", key, key, force)));
    }

    private Position request(Instant firing, Force force) {
        return ((Outcome.RunRequested) ask(firing, force, Optional.empty())).request().position();
    }

    private Outcome take(Position request, SessionId session) {
        return play.say(new Command.ClaimAgain(claimOf(NOON, session), request, Force.NO));
    }

    private void fail(RunView run, int retries) {
        play.say(new Command.FailRun(end(run, Verdict.FAILED), retries, Duration.ofMinutes(20)));
    }

    @Test
    void oneClaimUsesARequestUp() {
        var failed = ran(NOON, Verdict.FAILED);
        var request = request(NOON, Force.NO);

        var again = run(take(request, q));

        assertThat(List.of(again.firing(), again.attempt(), again.session())).containsExactly(NOON, 2, q);
        assertThat(take(request, q)).isEqualTo(new Outcome.RunFound(again));
        assertThat(take(request, p)).isEqualTo(new Outcome.AlreadyClaimed(Optional.of(again)));
        var ended = run(play.say(end(again, Verdict.FAILED)));
        assertThat(take(request, q)).isEqualTo(new Outcome.AlreadyClaimed(Optional.of(ended)));
        assertThat(history().attempts(NOON).orElseThrow().earlier()).containsExactly(failed);
    }

    @Test
    void aLateClaimOfTheSchedulerDoesNotTakeTheRetry() {
        fail(run(play.say(claimOf(NOON, p))), 1);

        assertThat(play.say(claimOf(NOON, q))).isInstanceOf(Outcome.AlreadyClaimed.class);
        assertThat(run(play.say(claimOf(NOON, p))).attempt()).isEqualTo(1);
        assertThat(history().waiting()).hasSize(1);
    }

    @Test
    void aSuccessIsRepeatedOnlyIfForced() {
        var done = ran(NOON, Verdict.SUCCEEDED);
        var refusal = new Outcome.AlreadyClaimed(Optional.of(done));

        assertThat(ask(NOON, Force.NO, Optional.empty())).isEqualTo(refusal);
        assertThat(take(done.claimed(), q)).isEqualTo(refusal);
        var forced = run(take(request(NOON, Force.YES), q));
        assertThat(forced.round()).isEqualTo(1);
        play.expire(q);
        assertThat(run(play.say(claimOf(NOON, p))).round()).as("of the take-over").isEqualTo(1);
    }

    @Test
    void aClaimThatNamesTheEndedRunRepeatsItOnce() {
        var failed = ran(NOON, Verdict.FAILED);

        var again = run(take(failed.claimed(), p));
        play.say(end(again, Verdict.FAILED));

        assertThat(again.attempt()).isEqualTo(2);
        assertThat(take(failed.claimed(), p)).isInstanceOf(Outcome.AlreadyClaimed.class);
    }

    @Test
    void thePausesOfRetriesDoubleUpToAnHourAndOutliveTheInstances() {
        var pauses = new ArrayList<Duration>();
        fail(run(play.say(claimOf(NOON, p))), 4);
        while (!history().waiting().isEmpty()) {
            var retry = history().waiting().getFirst();
            pauses.add(Duration.between(retry.at(), retry.notBefore()));
            var next = play.open("next");
            fail(run(take(retry.position(), next)), 4);
            play.expire(next);
        }

        assertThat(pauses).map(Duration::toMinutes).containsExactly(20L, 40L, 60L, 60L);
        fail(run(take(request(NOON, Force.NO), p)), 4);
        assertThat(history().waiting()).as("after a request").map(RequestView::retries).containsExactly(1);
    }

    @Test
    void aTakeOverKeepsTheCountOfRetries() {
        fail(run(play.say(claimOf(NOON, p))), 1);
        take(history().waiting().getFirst().position(), q);
        play.expire(q);

        fail(run(play.say(claimOf(NOON, p))), 1);

        assertThat(history().waiting()).isEmpty();
    }

    @Test
    void aRepeatedFailureBringsNoCancelledRetryBack() {
        var run = run(play.say(claimOf(NOON, p)));
        fail(run, 1);
        var retry = history().waiting().getFirst();
        play.say(new Command.CancelRequest(BILL, NOON, "anna"));

        fail(run, 1);

        assertThat(history().waiting()).isEmpty();
        assertThat(take(retry.position(), q)).isInstanceOf(Outcome.AlreadyClaimed.class);
    }

    @Test
    void aPauseAndAnotherRunHoldARequestBack() {
        ran(NOON, Verdict.FAILED);
        var request = request(NOON, Force.NO);
        var other = run(play.say(claimOf(NOON.plusSeconds(1), p)));

        assertThat(take(request, q)).isEqualTo(new Outcome.AlreadyClaimed(Optional.of(other)));
        assertThat(ask(other.firing(), Force.YES, Optional.empty())).isInstanceOf(Outcome.AlreadyClaimed.class);
        play.say(end(other, Verdict.FAILED));
        play.say(new Command.PauseJob(BILL, "no paper", "anna"));
        assertThat(take(request, q)).isInstanceOf(Outcome.JobPaused.class);
        assertThat(ask(other.firing(), Force.NO, Optional.empty())).isInstanceOf(Outcome.JobPaused.class);
        play.say(new Command.ResumeJob(BILL, "anna"));
        assertThat(run(take(request, q)).attempt()).isEqualTo(2);
    }

    @Test
    void aRepeatedRequestGetsTheFirstAnswerAlsoAfterItsRun() {
        play.say(new Command.UseNames(p, List.of(new NameUse(NameUse.Kind.UNSCHEDULED, "bill", "-"))));
        var first = (Outcome.RunRequested) ask(NOON, Force.YES, Optional.of("key"));

        assertThat(ask(NOON.plusMillis(5), Force.YES, Optional.of("key"))).isEqualTo(first);
        play.say(end(run(take(first.request().position(), p)), Verdict.SUCCEEDED));
        assertThat(ask(NOON, Force.YES, Optional.of("key"))).isEqualTo(first);
        assertThat(history().waiting()).isEmpty();
    }

    @Test
    void aRunWhoseRetryWaitsIsNotForgottenAndOneThatIsCannotBeRequested() {
        fail(run(play.say(claimOf(NOON, p))), 1);
        for (int later = 1; later <= 5; later++) {
            ran(NOON.plusSeconds(later), Verdict.SUCCEEDED);
        }

        assertThat(ask(NOON.plusSeconds(1), Force.YES, Optional.empty()))
                .isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
        assertThat(run(take(history().waiting().getFirst().position(), q)).attempt()).isEqualTo(2);
    }

    @Test
    void onlySoManyRequestsWaitAndNoneForAnUnknownJob() {
        assertThat(ask(NOON, Force.NO, Optional.empty())).isEqualTo(new Outcome.NoSuchRun());
        ran(NOON, Verdict.FAILED);
        request(NOON.plusSeconds(1), Force.NO);
        request(NOON.plusSeconds(2), Force.NO);

        assertThat(ask(NOON, Force.NO, Optional.empty())).isInstanceOf(Outcome.QuotaReached.class);
        play.say(new Command.DeleteJob(BILL));
        assertThat(history().waiting()).isEmpty();
    }

    @Test
    void onlyTheNewestAttemptsAreKept() {
        var run = ran(NOON, Verdict.FAILED);
        for (int again = 0; again < 12; again++) {
            run = run(play.say(end(run(take(run.claimed(), p)), Verdict.FAILED)));
        }

        assertThat(history().attempts(NOON).orElseThrow().earlier()).map(RunView::attempt).startsWith(3).hasSize(10);
    }

    @Test
    void aRestoredClusterDoesNotKnowWhatIsMissingOrWanted() {
        play.say(new Command.UseNames(p, List.of(new NameUse(NameUse.Kind.SCHEDULE, "bill", "every PT1H"))));
        request(NOON, Force.NO);

        play.beginCluster(1_000);
        play.expire(p);

        assertThat(history().schedule()).isEmpty();
        assertThat(history().waiting()).isEmpty();
    }
}

package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does one thread of one process have a run, and does its outcome reach the cluster? */
class SessionRunsTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper = new SessionKeeper(
            client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionRuns runs = new SessionRuns(client, keeper, timers, timers);

    @BeforeEach
    void start() {
        keeper.start();
        timers.run();
        client.asked.clear();
    }

    private static Run run(Run.State state) {
        return run(state, "s1");
    }

    private static Run run(Run.State state, String session) {
        return new Run(
                "report",
                ScriptedClient.WHENEVER,
                state,
                "p",
                session,
                1,
                3,
                42,
                42,
                ScriptedClient.WHENEVER,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Optional<Runs.ClaimedRun> claim() {
        return runs.claim("report", ScriptedClient.WHENEVER, 3);
    }

    @Test
    void aSecondThreadOfTheSameProcessDoesNotGetTheRunToo() {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.claimed));

        assertThat(claim()).isPresent();
        assertThat(claim()).isEmpty();
    }

    /** As at a shutdown. A later request would find the session closed, and another process would repeat the run. */
    @Test
    void anInterruptedThreadReportsItsOutcomeAtOnceAndStaysInterrupted() {
        var wasCutOff = new AtomicBoolean(true);
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            wasCutOff.set(Thread.currentThread().isInterrupted());
            return run(Run.State.succeeded);
        });
        var run = claim().orElseThrow();
        Thread.currentThread().interrupt();

        run.succeeded();

        assertThat(Thread.interrupted()).describedAs("the flag afterwards").isTrue();
        assertThat(wasCutOff).describedAs("an interrupt closes the connection").isFalse();
    }

    @ParameterizedTest
    @EnumSource(value = ProblemType.class, names = {"NO_SUCH_SESSION", "SESSION_EXPIRED"})
    void aClaimDoesNotGoOnInTheNextSessionSinceItsCallerMayHaveLostALead(ProblemType type) {
        client.runs.add(() -> {
            throw ScriptedClient.refused(type);
        });
        client.runs.add(() -> run(Run.State.claimed));

        assertThatThrownBy(this::claim)
                .isInstanceOf(SynodException.Unavailable.class)
                .hasMessageContaining("lost its session");
        assertThat(client.runs).hasSize(1);
    }

    /** An empty result would say that another process does the work. */
    @Test
    void aRunThatIsGrantedWhileTheSessionEndsIsNotDroppedSilently() {
        client.runs.add(() -> {
            keeper.ended(keeper.require());
            return run(Run.State.claimed);
        });

        assertThatThrownBy(this::claim).isInstanceOf(SynodException.Unavailable.class);
    }

    @Test
    void aRunThatThisSessionHasFinishedIsOver() {
        client.runs.add(() -> run(Run.State.succeeded));

        assertThat(claim()).isEmpty();
    }

    @Test
    void aRunOfAnotherIsAbsent() {
        client.runs.add(() -> {
            throw ScriptedClient.refused(ProblemType.ALREADY_CLAIMED);
        });

        assertThat(claim()).isEmpty();
    }

    /** Claimed by a session that lives, a run that nobody runs would be missed by all. */
    @Test
    void aClaimWithoutAnAnswerIsAskedAgainUntilItIsKnownWhoseTheRunIs() {
        client.runs.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });
        client.runs.add(() -> {
            throw new SynodException.Unavailable("nobody");
        });
        client.runs.add(() -> run(Run.State.claimed));

        assertThat(claim()).isPresent();
    }

    @Test
    void aClaimWithoutAnAnswerIsLeftToOthersWithTheSession() {
        for (int i = 0; i < 100; i++) {
            client.runs.add(() -> {
                client.isSilent = true;
                throw new SynodException.UnknownOutcome("lost");
            });
        }

        assertThatThrownBy(this::claim).isInstanceOf(SynodException.UnknownOutcome.class);

        timers.run();
        assertThat(client.asked).contains("close s1");
    }

    /** The run of {@link #claim}, claimed by this session, is in the way of a later firing. */
    private void refuseTheNextFiring(String session) {
        var type = ProblemType.ALREADY_CLAIMED;
        var run = Map.of("firing", "1970-01-01T00:00:00Z", "session", session, "state", "claimed", "fencingToken", 42);
        client.runs.add(() -> {
            throw new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of("run", run)));
        });
    }

    private Optional<Runs.ClaimedRun> claimTheNextFiring() {
        return runs.claim(new Runs.ClaimOptions("report", ScriptedClient.WHENEVER.plusSeconds(60), 3, false));
    }

    private void assertThatTheNextFiringEndsTheRun() {
        refuseTheNextFiring("s1");
        client.runs.add(() -> run(Run.State.abandoned));
        client.runs.add(() -> run(Run.State.claimed));

        assertThat(claimTheNextFiring()).isPresent();
        assertThat(client.asked).containsExactly("finish abandoned");
    }

    /** A paused node carries out the first request after another node has refused the second. */
    @Test
    void aClaimThatSucceedsAfterItsRefusalDoesNotStopTheJob() {
        client.runs.add(() -> {
            throw ScriptedClient.refusedRetry(ProblemType.ALREADY_CLAIMED);
        });
        assertThat(claim()).isEmpty();

        assertThatTheNextFiringEndsTheRun();
    }

    @Test
    void aClaimWhoseThreadWasInterruptedDoesNotStopTheJob() {
        client.runs.add(() -> {
            Thread.currentThread().interrupt();
            throw new SynodException.UnknownOutcome("interrupted");
        });
        assertThatThrownBy(this::claim).isInstanceOf(SynodException.UnknownOutcome.class);
        assertThat(Thread.interrupted()).isTrue();

        assertThatTheNextFiringEndsTheRun();
    }

    private void loseTheAnswerOfAClaim(boolean overlap) {
        client.runs.add(() -> {
            throw ScriptedClient.refusedRetry(ProblemType.ALREADY_CLAIMED);
        });
        assertThat(runs.claim(new Runs.ClaimOptions("report", ScriptedClient.WHENEVER, 3, overlap))).isEmpty();
    }

    /** With {@code @LeaderOnly}, the next firings belong to another process once that leads. */
    @Test
    void anUnnoticedClaimDoesNotStopTheJobIfThisProcessNeverClaimsAgain() {
        loseTheAnswerOfAClaim(false);
        timers.advance(Duration.ofSeconds(30)); // the request is still in a paused node
        client.runs.add(() -> {
            throw new SynodException.Unavailable("nobody");
        });
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.abandoned));

        timers.advance(Duration.ofMinutes(5));

        assertThat(client.asked).containsExactly("read the run", "read the run", "read the run", "finish abandoned");
    }

    @Test
    void anUnansweredClaimLeavesAnothersRunAloneAndIsForgottenWhenThatIsFinished() {
        loseTheAnswerOfAClaim(false);
        client.runs.add(() -> run(Run.State.claimed, "other@1"));
        client.runs.add(() -> run(Run.State.succeeded, "other@1"));

        timers.advance(Duration.ofMinutes(5));

        assertThat(client.asked).containsExactly("read the run", "read the run");
    }

    @Test
    void aRunThatNobodyHasClaimedIsLookedForOnlyForTenMinutes() {
        loseTheAnswerOfAClaim(false);

        timers.advance(Duration.ofHours(1));

        assertThat(client.asked).hasSize(20).containsOnly("read the run");
    }

    /** Otherwise {@code Jobs.once} would take it for a run at work. */
    @Test
    void anUnnoticedClaimThatStopsNoOtherRunIsGivenBackToo() {
        loseTheAnswerOfAClaim(true);
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.abandoned));

        timers.advance(Duration.ofMinutes(5));

        assertThat(client.asked).containsExactly("read the run", "finish abandoned");
    }

    @Test
    void whatWaitsForTheConfirmationRunsOnlyWhenSynodHasTheOutcome() {
        var isConfirmed = new AtomicBoolean();
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });
        client.runs.add(() -> run(Run.State.succeeded));
        var claimed = claim().orElseThrow();
        claimed.onConfirmed(() -> isConfirmed.set(true));

        claimed.succeeded();
        assertThat(isConfirmed).isFalse();

        timers.advance(Duration.ofSeconds(1));
        assertThat(isConfirmed).isTrue();
    }

    @Test
    void anAbandonedRunIsNotConfirmedAndDoesNotCountAsAtWork() {
        var isConfirmed = new AtomicBoolean();
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });
        client.runs.add(() -> run(Run.State.abandoned));
        client.runs.add(() -> run(Run.State.claimed));
        var claimed = claim().orElseThrow();
        claimed.onConfirmed(() -> isConfirmed.set(true));

        claimed.abandon();
        assertThatThrownBy(this::claim).isInstanceOf(SynodException.Unavailable.class);

        timers.advance(Duration.ofSeconds(1));
        assertThat(claim()).isPresent();
        assertThat(isConfirmed).isFalse();
    }

    @Test
    void aRunInTheWayStaysIfItIsAnothersOrAtWorkOrWasNotClaimedFromHere() {
        refuseTheNextFiring("s1");
        assertThat(claimTheNextFiring()).as("not claimed from here").isEmpty();

        client.runs.add(() -> {
            throw ScriptedClient.refusedRetry(ProblemType.ALREADY_CLAIMED);
        });
        claim();
        refuseTheNextFiring("other@1");
        assertThat(claimTheNextFiring()).as("another's").isEmpty();

        client.runs.add(() -> run(Run.State.claimed));
        assertThat(claim()).isPresent();
        refuseTheNextFiring("s1");
        assertThat(claimTheNextFiring()).as("at work").isEmpty();

        assertThat(client.asked).isEmpty();
    }

    @Test
    void anOutcomeThatNobodyHearsIsToldAgain() {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });
        client.runs.add(() -> run(Run.State.succeeded));
        var claimed = claim().orElseThrow();

        claimed.succeeded();
        timers.advance(Duration.ofSeconds(1));

        assertThat(client.asked).containsExactly("finish succeeded", "finish succeeded");
    }

    /** The cluster counts the TTL again after an outage. So it still has the session, and accepts the outcome. */
    @Test
    void theOutcomeOfALostSessionIsToldBeforeThatIsClosed() {
        client.runs.add(() -> run(Run.State.claimed));
        var claimed = claim().orElseThrow();
        client.isSilent = true;
        claimed.succeeded();
        timers.advance(Duration.ofSeconds(30));
        assertThat(client.asked).doesNotContain("close s1");
        client.asked.clear();

        client.isSilent = false;
        client.runs.add(() -> run(Run.State.succeeded));
        timers.advance(Duration.ofSeconds(5));

        assertThat(client.asked).containsExactly("open s2", "finish succeeded", "close s1");
    }

    @Test
    void anOutcomeThatComesTooLateIsWarnedOfOnce() {
        client.runs.add(() -> run(Run.State.claimed));
        var claimed = claim().orElseThrow();
        client.isSilent = true;
        claimed.succeeded();
        timers.advance(Duration.ofSeconds(30));
        assertThat(log.text()).doesNotContain("may run again");

        client.isSilent = false;
        client.runs.add(() -> {
            throw ScriptedClient.refused(ProblemType.STALE_FENCING_TOKEN);
        });
        timers.advance(Duration.ofSeconds(5));

        assertThat(log.text()).containsOnlyOnce("may run again");
    }

    @ParameterizedTest
    @EnumSource(value = ProblemType.class, names = {"ALREADY_CLAIMED", "NO_SUCH_RUN"})
    void aRunThatAnOperatorHasEndedOrDeletedIsLostAndNotReportedAgain(ProblemType type) {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw ScriptedClient.refused(type);
        });
        var claimed = claim().orElseThrow();

        assertThatThrownBy(claimed::succeeded).isInstanceOf(LeaseLostException.class);
        timers.advance(Duration.ofSeconds(1));

        assertThat(client.asked).containsExactly("finish succeeded");
    }

    /** For example while the process's token is being replaced. */
    @ParameterizedTest
    @EnumSource(value = ProblemType.class, names = {"UNAUTHENTICATED", "FORBIDDEN", "TOO_MANY_REQUESTS", "INTERNAL"})
    void anOutcomeThatIsRefusedForNoReasonOfTheRunsIsToldAgain(ProblemType type) {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw ScriptedClient.refused(type);
        });
        client.runs.add(() -> run(Run.State.succeeded));
        var claimed = claim().orElseThrow();

        claimed.succeeded();
        timers.advance(Duration.ofSeconds(1));

        assertThat(client.asked).containsExactly("finish succeeded", "finish succeeded");
    }

    @Test
    void anOutcomeOfARunThatAnotherHasTakenOverIsNotToldAgain() {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> {
            throw ScriptedClient.refused(ProblemType.STALE_FENCING_TOKEN);
        });
        var claimed = claim().orElseThrow();

        assertThatThrownBy(claimed::succeeded).isInstanceOf(LeaseLostException.class);
        timers.advance(Duration.ofSeconds(5));

        assertThat(client.asked).containsExactly("finish succeeded");
    }

    @Test
    void aRunThatDidNothingIsReportedAsSkipped() {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.succeeded));

        claim().orElseThrow().skipped("another process had the lock");

        assertThat(client.asked).containsExactly("finish skipped");
    }

    @Test
    void whoFinishesAfterTheSessionsEndIsToldThatTheRunIsLost() {
        client.runs.add(() -> run(Run.State.claimed));
        var claimed = claim().orElseThrow();
        keeper.ended(keeper.require());

        assertThatThrownBy(claimed::succeeded).isInstanceOf(LeaseLostException.class);
        assertThat(client.asked).doesNotContain("finish succeeded");
    }

    @Test
    void aLostRunThatEndsDuringTheOutageIsReportedAfterIt() {
        client.runs.add(() -> run(Run.State.claimed));
        var claimed = claim().orElseThrow();
        client.isSilent = true;
        timers.advance(Duration.ofSeconds(20));

        claimed.succeeded();
        timers.advance(Duration.ofSeconds(20));
        client.asked.clear();
        client.isSilent = false;
        client.runs.add(() -> run(Run.State.succeeded));
        timers.advance(Duration.ofSeconds(5));

        assertThat(client.asked).containsSubsequence("finish succeeded", "close s1");
    }

    /** As in a node that is paused for longer than the TTL. The run would be in the way of its job's next firings. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionThatIsKeptForOtherWorkGivesBackARunThatItGotTooLate(boolean isAnswered) {
        client.runs.add(() -> run(Run.State.claimed));
        var atWork = runs.claim("import", ScriptedClient.WHENEVER, 3).orElseThrow();
        client.runs.add(() -> {
            client.isSilent = true;
            timers.advance(Duration.ofSeconds(20));
            if (isAnswered) {
                return run(Run.State.claimed);
            }
            throw new SynodException.UnknownOutcome("lost");
        });
        assertThatThrownBy(this::claim).isInstanceOf(SynodException.class);

        client.isSilent = false;
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.abandoned));
        timers.advance(Duration.ofSeconds(5));

        assertThat(client.asked).containsOnlyOnce("finish abandoned").doesNotContain("close s1");
        client.runs.add(() -> run(Run.State.succeeded));
        atWork.succeeded();
        timers.advance(Duration.ofSeconds(1));
        assertThat(client.asked).endsWith("finish succeeded", "close s1");
    }

    /** Spring interrupts its tasks in the end, and closes their databases. A failed run would not be repeated. */
    @Test
    void aRunThatFailsAtAShutdownIsLeftToAnotherProcess() {
        client.runs.add(() -> run(Run.State.claimed));
        client.runs.add(() -> run(Run.State.abandoned));
        var claimed = claim().orElseThrow();
        keeper.closeAfterWork(() -> false);
        timers.advance(Duration.ofMinutes(1));
        assertThat(claimed.isValid()).isTrue();

        claimed.failed("the pool is closed");
        timers.advance(Duration.ofMillis(250));

        assertThat(client.asked).containsExactly("finish abandoned", "close s1");
    }

    /** Spring's scheduler has one thread by default, also for the tasks that do not need Synod. */
    @Test
    void inEachOutageOnlyOneFiringOfAJobWaitsForASession() {
        for (int outage = 0; outage < 2; outage++) {
            client.isSilent = true;
            timers.advance(Duration.ofSeconds(15));

            assertThat(timeToFail("frequent", 10 * outage)).hasSeconds(10);
            assertThat(timeToFail("frequent", 10 * outage + 1)).isZero();
            assertThat(timeToFail("daily", outage)).hasSeconds(10);
            assertThat(timeToFail("daily", outage)).as("a caller that tries again").hasSeconds(10);

            client.isSilent = false;
            timers.advance(Duration.ofSeconds(5));
        }
    }

    private Duration timeToFail(String job, int firing) {
        long begin = timers.nanos();
        assertThatThrownBy(() -> runs.claim(job, ScriptedClient.WHENEVER.plusSeconds(firing), 3))
                .isInstanceOf(SynodException.Unavailable.class);
        return Duration.ofNanos(timers.nanos() - begin);
    }
}

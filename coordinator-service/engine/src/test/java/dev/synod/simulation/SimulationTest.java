package dev.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Marks;
import dev.synod.simulation.world.Plan;
import dev.synod.testreport.Jvm;
import dev.synod.testreport.Slow;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Whole runs of production nodes under faults. {@code ./synod simulate} runs more of them, or one again. */
@Slow("only here do whole nodes run under all faults")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1) // takes long
class SimulationTest {

    private static final int RUNS = 100;

    @Test
    void noLawIsBrokenInTenRuns() {
        LongStream.rangeClosed(1, 10).forEach(seed -> assertUnbroken(run(seed)));
    }

    @Test
    @Tag("long")
    void noLawIsBrokenInAHundredRunsAndTheyReachWhatIsRare() {
        reachWhatIsRare(1, RUNS);
    }

    @Test
    @Tag("long")
    void norInTwoHundredMore() {
        reachWhatIsRare(1 + RUNS, 2 * RUNS);
    }

    private static void reachWhatIsRare(long first, int runs) {
        Marks marks = new Marks();
        int unknown = 0;
        for (long seed = first; seed < first + runs; seed++) {
            Report report = run(seed);
            assertUnbroken(report);
            unknown += report.unknown();
            marks.add(report.marks());
        }
        System.out.println(runs + " runs reached " + marks);
        assertThat(marks.neverReached()).as("never reached in " + runs + " runs").isEmpty();
        assertThat(unknown).as("searches for a linear order given up").isZero();
    }

    @Test
    void noLawIsBrokenIfCommandsShareRequests() {
        Report report = run(12);
        assertUnbroken(report);
        assertThat(report.marks().of(Mark.BATCH_ANSWERED)).isPositive();
    }

    @Test
    void eachFiringOfAScheduledJobIsRunOrShown() {
        Report report = run(117);
        assertUnbroken(report);
        assertThat(report.marks().neverReached())
                .doesNotContain(Mark.RUN_RETRIED, Mark.RUN_REQUESTED, Mark.FIRING_MADE_UP, Mark.FIRING_MISSED);
    }

    @Test
    void noLawIsBrokenInARunOfAFreshSeed() {
        long seed = new SplittableRandom().nextLong(Integer.MAX_VALUE);
        System.out.println("fresh: " + Plan.of(seed, Optional.empty()));
        assertUnbroken(run(seed));
    }

    /** In this run, a hold gets a second own session, and the president then expires the first. */
    @Test
    void aLateExpiryIsNotTakenForTheEndOfAHoldsNextSession() {
        assertUnbroken(run(600_473));
    }

    /** In this run, four decrees are chosen a second while six sessions expire and clients write at other nodes. */
    @Test
    void expiriesWaitNeitherForLaterOnesNorForClients() {
        assertUnbroken(run(2_047_204_487));
    }

    /** In this run, 2,048 no-ops follow the repair, and the nodes take a digest every 20 slots. */
    @Test
    void nodesWithAShortLedgerGetTheTimeForTheDigestsOfAnUpgrade() {
        assertUnbroken(run(4_000_804));
    }

    /** In this run, a node with a slow disk needs a snapshot, and its mailbox is never empty. */
    @Test
    void decreesInAMailboxLeaveRoomForASnapshot() {
        assertUnbroken(run(4_003_343));
    }

    /** In this run, five presidents in a row hand over before they have counted one second. */
    @Test
    void aSessionIsNotOverdueWhileNoPresidentStays() {
        assertUnbroken(run(4_003_454));
    }

    /** In this run, a node loses its disk just before the faults end. */
    @Test
    void theOperatorStopsNoNodeAfterTheFaultsHaveEnded() {
        assertUnbroken(run(4_015_480));
    }

    /** In this run, a president with a slow disk takes over many sessions that are overdue. */
    @Test
    void theOldestSessionEndsFirstAfterAHandOver() {
        assertUnbroken(run(4_024_982));
    }

    @Test
    void aSeedRunsTheSameTwice() {
        for (long seed = 1; seed <= 2; seed++) {
            assertThat(run(seed).hash()).as("seed " + seed).isEqualTo(run(seed).hash());
        }
    }

    /** Hashes of objects and the order of sets differ between processes, and must not decide anything. */
    @Test
    void aSeedRunsTheSameInAnotherProcess() throws Exception {
        long seed = 7;
        Process other = Jvm.with().running(Simulate.class, "--seed", Long.toString(seed))
                .redirectErrorStream(true)
                .start();
        String told = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(other.waitFor()).as(told).isZero();
        assertThat(told).contains("hash " + Long.toHexString(run(seed).hash()));
    }

    private static Report run(long seed) {
        return new Simulation(Plan.of(seed, Optional.empty()), Simulation.Manner.of(Orders.STEPS)).run();
    }

    private static void assertUnbroken(Report report) {
        assertThat(report.failure())
                .as(report + "\nrepeat with: ./synod simulate --seed " + report.plan().seed())
                .isEmpty();
        assertThat(report.length().steps()).isGreaterThanOrEqualTo(Orders.STEPS);
    }
}

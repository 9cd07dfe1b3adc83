package dev.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.simulation.law.Law;
import dev.synod.simulation.sabotage.Saboteur;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each saboteur must be caught, and by the checker of the law that it breaks. */
@Execution(ExecutionMode.CONCURRENT) // each run is a world of its own, and no core idles at the end
class SaboteurTest {

    private static final int SEEDS = 200;
    private static final long STEPS = 6_000;

    /** Nanoseconds between faults. After a disorderly change of president, all times to live may begin again. */
    private static final long SELDOM = 10_000_000_000L;

    @ParameterizedTest
    @EnumSource(names = {"CHOOSES_ALONE", "REUSES_A_TOKEN", "FORGETS_CONTEXTS"})
    void aSaboteurOfConsensusLocksOrEventsIsCaught(Saboteur saboteur) {
        everySaboteurIsCaughtByItsLaw(saboteur);
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource
    void everySaboteurIsCaughtByItsLaw(Saboteur saboteur) {
        List<String> others = new ArrayList<>();
        long first = caughtAt(saboteur);
        long[] seeds = LongStream.concat(
                        LongStream.of(first),
                        LongStream.rangeClosed(1, SEEDS).filter(seed -> seed != first))
                .toArray();
        for (long seed : seeds) {
            Optional<Report.Failure> failure = run(saboteur, seed).failure();
            if (failure.isPresent() && isExpected(saboteur, failure.get())) {
                System.out.println(saboteur + " caught at seed " + seed + " by " + failure.get().law()
                        + (others.isEmpty() ? "" : ", before by " + others));
                return;
            }
            failure.ifPresent(other -> others.add(other.law() + " at " + seed));
        }
        fail(saboteur + " was not caught in " + SEEDS + " seeds by " + saboteur.caughtBy() + ", only by " + others);
    }

    @Test
    void everyLawHasASaboteur() {
        Set<Law> broken = EnumSet.noneOf(Law.class);
        for (Saboteur saboteur : Saboteur.values()) {
            broken.addAll(saboteur.caughtBy());
        }
        assertThat(broken).containsExactlyInAnyOrder(Law.values());
    }

    /**
     * The seed to try first: the lowest that caught this saboteur when it was last looked for. Where it no longer does,
     * the test tries all others and prints the one to write here.
     */
    private static long caughtAt(Saboteur saboteur) {
        return switch (saboteur) {
            case FORGETS_KEYS, FORGETS_VOTES, TWO_FACED, ANSWERS_BEFORE_PERSISTING, FORCES_TOO_OFTEN -> 2;
            case READS_WITHOUT_QUORUM, RENEWS_WITHOUT_QUORUM -> 43;
            case COUNTS_TOO_FAST, NEVER_ANSWERS, SHOWS_SOME_OF_SEVERAL, SHOWS_TWO_LEADERS -> 3;
            case ASKS_TWICE, CLIENTS_COUNT_TOO_SLOWLY, DENIES_WHAT_HAPPENED, OBSERVERS_ASK_NOBODY -> 4;
            case RUNS_TWICE, INVENTS_EVENTS, LOSES_EVENTS -> 4;
            case ACCEPTS_BELOW_ITS_PROMISE, REOPENS_ITS_BALLOT -> 6;
            case FORGETS_SOURCES -> 8;
            case FORGETS_LANES -> 10;
            case HIDES_HOLDERS -> 13;
            case SHOWS_TWO_HOLDERS -> 16;
            case TAKES_ASKED_FOR_PROMISED -> 39;
            case GOVERNS_AT_ONCE, FORGETS_WHAT_IS_TRUNCATED -> 5;
            case ENDS_BY_GARBAGE -> 41;
            case EXCLUDES_SLOW_SYNCS -> 111;
            case SPEAKS_FOR_A_LOST_DISK -> 9;
            case SENDS_ALL_AT_ONCE -> 78;
            case FORGETS_AGES -> 2;
            case HIDES_MISSED_FIRINGS, BLAMES_A_PAUSE -> 17;
            default -> 1;
        };
    }

    private static boolean isExpected(Saboteur saboteur, Report.Failure failure) {
        return saboteur.caughtBy().stream().map(Law::name).anyMatch(failure.law()::equals);
    }

    private static Report run(Saboteur saboteur, long seed) {
        Plan plan = Plan.of(seed, Optional.empty());
        return switch (saboteur) {
            // With peers, a node with so slow a disk does not preside.
            case EXCLUDES_SLOW_SYNCS -> run(saboteur, Plan.of(seed, Optional.of(1)), STEPS);
            // It takes many hand-overs in a row until a session is overdue.
            case FORGETS_AGES -> run(saboteur, calm(plan), 5 * STEPS);
            default -> run(saboteur, plan, STEPS);
        };
    }

    private static Plan calm(Plan plan) {
        return new Plan(plan.seed(), 3, plan.clients(), plan.clocks(), World.Disks.QUICK, plan.limits(), SELDOM,
                Plan.Company.STEADY);
    }

    /** A sabotaged node that sees itself broken just ends: it is the onlookers' eyes that are on trial. */
    private static Report run(Saboteur saboteur, Plan plan, long steps) {
        var manner = Simulation.Manner.of(steps).wiredBy(saboteur.wiring(plan.seed()));
        Simulation simulation = new Simulation(plan, manner);
        simulation.whenNodeEnds(broken -> {});
        return simulation.run();
    }
}

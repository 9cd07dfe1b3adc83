package dev.synod.coordination.state;

import dev.synod.coordination.StateMeter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes room among what the state keeps of locks, elections, jobs and topics that are gone. No request frees that
 * memory, so it would keep events out for good. Only what these tables may forget anyway is forgotten, but earlier.
 */
record Remnants(StateMeter meter, LockTable locks, ElectionTable elections, RunTable runs, EventPublisher topics) {

    /** Memory is short if events cannot get so many percent of their limit. Operators are warned a little later. */
    private static final int SHORT = 88;

    /** So many of each kind are kept in any case. */
    static final int KEPT = 1_000;

    /** The most that one decree forgets. */
    private static final int AT_ONCE = 64;

    private record Kind(int count, BooleanSupplier forgetsOne) {}

    /** Call this before each command. If memory is short, forgets some of the kind that has the most. */
    void makeRoom(Instant now) {
        if (meter.memory().percentDeniedToEvents() < SHORT) {
            return;
        }
        int left = AT_ONCE;
        for (Kind kind : largestFirst(now)) {
            for (int count = kind.count(); count > KEPT && left > 0 && kind.forgetsOne().getAsBoolean(); count--) {
                left--;
                meter.work(1);
            }
        }
    }

    /** @param now the firing of a forgotten job holds for all new jobs, so it must not be later than this */
    private List<Kind> largestFirst(Instant now) {
        return Stream.of(
                        new Kind(elections.idle().size(), elections::forgetOldestIdle),
                        new Kind(topics.former().count(), () -> topics.former().forgetLowest(Long.MAX_VALUE)),
                        new Kind(runs.former().count(), () -> runs.forgetFormer(now)),
                        new Kind(elections.left().count(), elections.left()::forgetOldest),
                        new Kind(locks.left().count(), locks.left()::forgetOldest))
                .sorted(Comparator.comparingInt(Kind::count).reversed())
                .toList();
    }
}

package dev.synod.node;

import java.util.ArrayList;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Runs actions at given times, as {@link NodeClock#nanos}. Actions with the same time run in the order in which they
 * were added.
 */
final class Timeouts {

    private static final int FEWEST_TO_SWEEP = 256;

    private record Alarm(long nanos, long order, Future<?> answer, Runnable action) implements Comparable<Alarm> {

        @Override
        public int compareTo(Alarm other) {
            // The clock's origin is arbitrary, so only differences can be compared.
            int byTime = Long.compare(nanos - other.nanos, 0);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>();
    private final Future<?> never = new CompletableFuture<>();
    private long set;
    private int sweepAt = FEWEST_TO_SWEEP;

    void at(long nanos, Runnable action) {
        limit(never, nanos, action);
    }

    /**
     * Ends a request at that time, or soon after it has its answer. Otherwise each request would keep its memory for
     * all of its time limit, and then cost a turn.
     */
    void limit(Future<?> answer, long nanos, Runnable end) {
        alarms.add(new Alarm(nanos, set++, answer, end));
    }

    void runDue(long now) {
        if (alarms.size() >= sweepAt) {
            var answered = new ArrayList<Alarm>();
            alarms.removeIf(alarm -> alarm.answer().isDone() && answered.add(alarm));
            answered.forEach(alarm -> alarm.action().run());
            sweepAt = FEWEST_TO_SWEEP + 2 * alarms.size();
        }
        while (!alarms.isEmpty() && (alarms.element().nanos() - now <= 0 || alarms.element().answer().isDone())) {
            alarms.remove().action().run();
        }
    }

    /** Runs all actions now, because the node has ended. */
    void runAll() {
        while (!alarms.isEmpty()) {
            alarms.remove().action().run();
        }
    }

    /** Returns the time of the next action, but at most {@code atLatest}. */
    long next(long atLatest) {
        return alarms.isEmpty() || alarms.element().nanos() - atLatest > 0
                ? atLatest
                : alarms.element().nanos();
    }
}

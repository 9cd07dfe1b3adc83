package dev.synod.node.port;

import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs actions at given times, as {@link NodeClock#nanos}. Actions with the same time run in the order in which they
 * were added.
 */
public final class Timeouts {

    private record Alarm(long nanos, long order, Runnable action) implements Comparable<Alarm> {

        @Override
        public int compareTo(Alarm other) {
            // The clock's origin is arbitrary, so only differences can be compared.
            int byTime = Long.compare(nanos - other.nanos, 0);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final NavigableSet<Alarm> alarms = new TreeSet<>();

    /** Any thread may add to it, since a request is cancelled outside the loop. */
    private final Queue<Alarm> answered = new ConcurrentLinkedQueue<>();

    private long set;

    public void at(long nanos, Runnable action) {
        alarms.add(new Alarm(nanos, set++, action));
    }

    /**
     * Ends a request at that time, or in the turn after its answer. Otherwise it would keep the answer's events for all
     * of its time limit, although no limit counts them, and then cost a turn.
     */
    public void limit(CompletableFuture<?> answer, long nanos, Runnable end) {
        var alarm = new Alarm(nanos, set++, end);
        alarms.add(alarm);
        var unused = answer.handle((value, failure) -> answered.add(alarm));
    }

    public void runDue(long now) {
        for (var alarm = answered.poll(); alarm != null; alarm = answered.poll()) {
            if (alarms.remove(alarm)) {
                alarm.action().run();
            }
        }
        while (!alarms.isEmpty() && alarms.first().nanos() - now <= 0) {
            alarms.removeFirst().action().run();
        }
    }

    /** Runs all actions now, because the node has ended. */
    public void runAll() {
        while (!alarms.isEmpty()) {
            alarms.removeFirst().action().run();
        }
    }

    /** Returns the time of the next action, but at most {@code atLatest}. */
    public long next(long atLatest) {
        return alarms.isEmpty() || alarms.first().nanos() - atLatest > 0 ? atLatest : alarms.first().nanos();
    }
}

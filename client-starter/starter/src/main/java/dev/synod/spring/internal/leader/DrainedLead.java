package dev.synod.spring.internal.leader;

import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.DaemonThreads;
import dev.synod.spring.internal.call.RunningCalls;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;

/** A lead under which methods run. On shutdown, it is handed over after their calls have ended. */
public interface DrainedLead {

    String name();

    /** Allows no more calls. */
    void refuseCalls();

    /** Waits for running calls. Returns false if some are still running after that time. */
    boolean drain(Duration patience);

    /** Stops the running calls that have asked for it by {@code whenLost}. */
    default void interrupt() {}

    /** Leaves the election, unless the application has been started again. Waits for Synod's answer. */
    void handOver();

    /**
     * Drains all leads at the same time, and hands each of them over when its own calls have ended, however late that
     * is. Waits for the calls at most for {@code patience}, and then interrupts them. Waits 2 s for Synod's answers;
     * without them, the leads end with the session. Returns the names of the leads with calls that were too late.
     */
    static List<String> handOverAll(Collection<? extends DrainedLead> leads, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos(); // without threads, the leads drain one by one
        var late = new ConcurrentSkipListSet<String>();
        var draining = new RunningCalls();
        var threads = new DaemonThreads();
        var caller = Thread.currentThread();
        for (var lead : leads) {
            lead.refuseCalls();
            late.add(lead.name());
            draining.begin();
            threads.run("synod-hand-over-" + lead.name(), () -> {
                boolean hasEnded = lead.drain(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
                if (hasEnded) {
                    late.remove(lead.name());
                }
                draining.end();
                if (hasEnded) {
                    lead.handOver();
                    return;
                }
                lead.interrupt();
                if (Thread.currentThread().equals(caller)) { // no thread can wait; the candidacy keeps the lead taken
                    lead.handOver();
                } else {
                    new DaemonThreads().run("synod-hand-over-" + lead.name(), () -> handOverLate(lead));
                }
            });
        }
        draining.awaitEnd(patience);
        threads.awaitEnd(Duration.ofSeconds(2));
        return List.copyOf(late);
    }

    private static void handOverLate(DrainedLead lead) {
        if (lead.drain(Timers.finite(ChronoUnit.FOREVER.getDuration()))) {
            lead.handOver();
        }
    }
}

package dev.synod.spring.aop;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;

/** A lead under which methods run. On shutdown, it is handed over after their calls have ended. */
public interface DrainedLead {

    String name();

    /** Waits for running calls. Returns false if some are still running after that time. */
    boolean drain(Duration patience);

    /** Leaves the election. Waits for Synod's answer. */
    void handOver();

    /**
     * Drains all leads at the same time, at most for {@code patience}, and hands each of them over when its own calls
     * have ended. Waits 2 s for Synod's answers; without them, the leads end with the session. Returns the names of the
     * leads with calls that are still running.
     */
    static List<String> handOverAll(Collection<? extends DrainedLead> leads, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos(); // without threads, the leads drain one by one
        var late = new ConcurrentSkipListSet<String>();
        var draining = new RunningCalls();
        var threads = new DaemonThreads();
        for (var lead : leads) {
            late.add(lead.name());
            draining.begin();
            threads.run("synod-hand-over-" + lead.name(), () -> {
                if (lead.drain(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
                    late.remove(lead.name());
                }
                draining.end();
                lead.handOver();
            });
        }
        draining.awaitEnd(patience);
        threads.awaitEnd(Duration.ofSeconds(2));
        return List.copyOf(late);
    }
}

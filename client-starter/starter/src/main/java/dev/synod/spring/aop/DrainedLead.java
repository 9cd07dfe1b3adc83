package dev.synod.spring.aop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A lead under which methods run. On shutdown, it is handed over after their calls have ended. */
public interface DrainedLead {

    String name();

    /** Waits for running calls. Returns false if some are still running after that time. */
    boolean drain(Duration patience);

    /** Leaves the election. Waits for Synod's answer. */
    void handOver();

    /**
     * Drains the leads, at most for {@code patience} in all, and hands each of them over. Waits 2 s for Synod's
     * answers; without them, the leads end with the session. Returns the names of the leads with calls that are still
     * running.
     */
    static List<String> handOverAll(Collection<? extends DrainedLead> leads, Duration patience) {
        var deadline = System.nanoTime() + patience.toNanos();
        var late = new ArrayList<String>();
        var handingOver = new DaemonThreads();
        for (var lead : leads) {
            if (!lead.drain(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
                late.add(lead.name());
            }
            handingOver.run("synod-hand-over-" + lead.name(), lead::handOver);
        }
        handingOver.awaitEnd(Duration.ofSeconds(2));
        return late;
    }
}

package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** Counts calls, so that a shutdown can wait for the running ones, and stop those that ask for it. */
public final class RunningCalls {

    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final Set<Runnable> interruptions = ConcurrentHashMap.newKeySet();

    public void begin() {
        begun.increment();
    }

    public void end() {
        ended.increment();
    }

    /** Runs the action once, if the lease is lost or a shutdown stops waiting. Run the result to cancel this. */
    public Runnable onLost(Lease lease, Runnable action) {
        Runnable once = new Runnable() {
            @Override
            public void run() {
                if (interruptions.remove(this)) {
                    action.run();
                }
            }
        };
        interruptions.add(once);
        lease.onLost(once);
        return () -> interruptions.remove(once);
    }

    /** Runs the actions of {@link #onLost}. Each has a thread: a cancelled stage runs the application's stages. */
    public void interrupt() {
        var threads = new DaemonThreads();
        interruptions.forEach(action -> threads.run("synod-interrupts", action));
    }

    /** Returns an executor whose tasks count as calls while they run. */
    public Executor counting(Executor threads) {
        return task -> threads.execute(() -> {
            begin();
            try {
                task.run();
            } finally {
                end();
            }
        });
    }

    /** Call this instead of {@link #end} if the call may not run. */
    public void refuse() {
        refused.increment();
    }

    /** Number of calls that ran and have ended. */
    public long ended() {
        return ended.sum();
    }

    /** Number of calls that were not allowed to run. */
    public long refused() {
        return refused.sum();
    }

    /** Reads the ended calls first: a call that ends in between then counts as running, which is safe. */
    public boolean areOver() {
        var over = ended.sum() + refused.sum();
        return over == begun.sum();
    }

    /** Waits for all running calls. Returns whether they ended in time. */
    public boolean awaitEnd(Duration patience) {
        return Polling.until(this::areOver, patience);
    }
}

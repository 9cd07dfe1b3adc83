package dev.synod.server.http;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Starts the virtual threads of requests so that they cannot keep woken threads from running.
 *
 * <p>The JDK's scheduler has several queues, and stays with one until that is empty. New requests are in one of them,
 * threads that the node or a timer has woken in others. A few busy clients can keep the first from ever being empty.
 * Then no keep-alive, lock or event is answered. So new requests wait here from time to time, until it was empty.
 */
final class FairExecutor implements Executor {
    /** How long new threads may follow each other without a pause. */
    private static final long BACKLOG_NANOS = Duration.ofMillis(20).toNanos();

    /** How long their queue then stays empty at least. */
    private static final long GAP_NANOS = 100_000;

    private final Executor threads;
    private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isPausing = new AtomicBoolean();

    /** The threads that were started and have not begun to run. */
    private final AtomicInteger backlog = new AtomicInteger();

    /** Whether each task that has ended since {@link #backlogSince} left a backlog. */
    private volatile boolean hadBacklog;

    private volatile long backlogSince;

    /** @param threads starts a virtual thread for each task */
    FairExecutor(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        held.add(task);
        startHeld();
    }

    private void startHeld() {
        while (!isPausing.get()) {
            var task = held.poll();
            if (task == null) {
                return;
            }
            threads.execute(() -> {
                backlog.decrementAndGet();
                task.run();
                ended();
            });
            backlog.incrementAndGet(); // not before: if no thread could be started, a pause would never end
        }
    }

    private void ended() {
        if (backlog.get() <= 0) {
            hadBacklog = false;
        } else if (!hadBacklog) {
            backlogSince = System.nanoTime();
            hadBacklog = true;
        } else if (System.nanoTime() - backlogSince > BACKLOG_NANOS && isPausing.compareAndSet(false, true)) {
            pause();
        }
    }

    private void pause() {
        try {
            boolean wasEmpty;
            do {
                wasEmpty = backlog.get() <= 0;
                var _ = Thread.interrupted(); // that was meant for the request, and would prevent the wait
                LockSupport.parkNanos(GAP_NANOS);
            } while (!wasEmpty);
        } finally {
            hadBacklog = false;
            isPausing.set(false);
            startHeld();
        }
    }
}

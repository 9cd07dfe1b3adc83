package dev.synod.spring.listener;

import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The waits of a reader. Stopping the reader interrupts only these, never a call of the application's method. */
final class ReaderPauses {

    private final Timers timers;
    private final CountDownLatch done = new CountDownLatch(1);
    private @Nullable Thread waiting;
    private @Nullable CompletableFuture<Void> pause;
    private boolean isEnded;

    ReaderPauses(Timers timers) {
        this.timers = timers;
    }

    synchronized boolean isEnded() {
        return isEnded;
    }

    /** Called before the thread waits for an answer. Returns false if the reader is to stop. */
    synchronized boolean enter() {
        waiting = isEnded ? null : Thread.currentThread();
        return !isEnded;
    }

    /** Called after the wait. The thread belongs to a pool, so a late interruption is cleared. */
    synchronized void leave() {
        waiting = null;
        if (isEnded) {
            Thread.interrupted();
        }
    }

    /** Waits for the delay, until the reader is to stop, or until the application interrupts it. */
    void pause(Duration delay) {
        var over = new CompletableFuture<Void>();
        synchronized (this) {
            if (isEnded) {
                return;
            }
            pause = over;
        }
        try {
            timers.await(over, delay, () -> over.complete(null));
        } catch (SynodException.Unavailable failed) {
            if (!Thread.interrupted()) { // an interrupt was meant for a call that has returned
                throw failed;
            }
        }
    }

    synchronized void end() {
        isEnded = true;
        if (waiting != null) {
            waiting.interrupt();
        }
        if (pause != null) {
            pause.complete(null);
        }
    }

    void done() {
        done.countDown();
    }

    boolean awaitDone(Duration patience) {
        try {
            return done.getCount() == 0 || done.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

package dev.synod.client.internal;

import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * A monotonic clock with timers: the machine's, or one that a test advances.
 *
 * <p>It only measures time within one process, and never orders events of different processes.
 */
public interface Timers {

    /** Nanoseconds since an arbitrary moment, as {@link System#nanoTime}. */
    long nanos();

    /** Shortens an endless wait to a hundred years, so that its end fits {@link #nanos}. */
    static Duration finite(Duration wait) {
        var longest = Duration.ofDays(36_500);
        return wait.compareTo(longest) > 0 ? longest : wait;
    }

    /** Runs {@code task} once in another thread after {@code delay}. The task must not block for long. */
    Timer after(Duration delay, Runnable task);

    /**
     * Waits for a future that a timer may complete. If the thread is interrupted, stops waiting and keeps the interrupt
     * flag.
     *
     * @throws CompletionException if the future fails, or if the thread is interrupted
     */
    default <T> T await(CompletableFuture<T> ready) {
        try {
            return ready.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CompletionException(new SynodException.Unavailable("interrupted while waiting", interrupted));
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
    }

    /**
     * Waits for a future, at most for {@code limit}.
     *
     * @param atLimit completes the future, normally or not
     * @throws SynodException if the future fails with one, or if the thread is interrupted
     */
    default <T> T await(CompletableFuture<T> ready, Duration limit, Runnable atLimit) {
        var timer = after(limit, atLimit);
        try {
            return await(ready);
        } catch (CompletionException e) {
            throw e.getCause() instanceof SynodException known ? known : e;
        } finally {
            timer.cancel();
        }
    }

    /**
     * The clock by which a session is kept alive. A test's clock lets it stand still while the session is well and
     * nothing else happens, and so saves the keep-alives of that time.
     */
    default Timers forUpkeep(Upkeep upkeep) {
        return this;
    }

    /** What keeps a session alive. */
    interface Upkeep {

        /** The session, if its last keep-alive has succeeded, and was sent after this time of its own clock. */
        Optional<String> keptSince(long nanos);
    }

    /** A scheduled task. */
    interface Timer {

        /** Cancels the task, unless it has begun. */
        void cancel();
    }
}

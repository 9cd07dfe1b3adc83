package dev.synod.client.internal;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The machine's monotonic clock, with one daemon thread that runs the due tasks. */
public final class MachineTimers implements Timers, AutoCloseable {

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, Daemons.named("synod-timers"));

    private volatile Executor closing = Runnable::run;

    public MachineTimers() {
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        try {
            var due = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> due.cancel(false);
        } catch (RejectedExecutionException closed) {
            // The timers are closed, so the task never runs.
            return () -> {};
        }
    }

    /** Lets {@code later} decide when a {@link #close} takes effect. */
    public void closeBy(Executor later) {
        closing = later;
    }

    /** Cancels all tasks. */
    @Override
    public void close() {
        closing.execute(thread::shutdownNow);
    }
}

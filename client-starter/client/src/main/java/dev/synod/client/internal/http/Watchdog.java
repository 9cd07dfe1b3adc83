package dev.synod.client.internal.http;

import dev.synod.client.internal.Daemons;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Closes one connection if an action on it takes too long. Many quick actions share one timer. A socket's own timeout
 * would cost each read more system calls, or in a virtual thread two wake-ups of the JDK's timer.
 */
final class Watchdog {

    /** A timer keeps its connection in memory, so it is never set for longer. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A late check waits as long again, up to this time. The process has paused, so the answer may be unread. */
    private static final long LONGEST_GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Not the timer of {@code CompletableFuture}: that also runs code of the application, which may block. */
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    interface Action<T> {
        T run() throws IOException;
    }

    private final Runnable disconnect;
    private long checkAt = System.nanoTime();
    private long deadline;
    private boolean isRunning;
    private boolean hadGrace;

    Watchdog(Runnable disconnect) {
        this.disconnect = disconnect;
    }

    private static ScheduledThreadPoolExecutor timer() {
        // Without a class loader, since the thread may outlive the application that needed it first.
        var timer = new ScheduledThreadPoolExecutor(1, Daemons.named("synod-timeouts", null));
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /**
     * Runs an action; only one at a time.
     *
     * @param by its deadline, as {@link System#nanoTime}
     * @throws SocketTimeoutException if it fails after the deadline
     */
    <T> T run(long by, Action<T> action) throws IOException {
        try {
            begin(by);
            return action.run();
        } catch (IOException failed) {
            throw System.nanoTime() - by < 0 ? failed : new SocketTimeoutException("no answer in time");
        } finally {
            end();
        }
    }

    private synchronized void begin(long by) {
        deadline = by;
        isRunning = true;
        hadGrace = false;
        check();
    }

    private synchronized void end() {
        isRunning = false;
    }

    /** Disconnects if the deadline is over. Otherwise makes sure that there is another check by then. */
    private synchronized void check() {
        if (!isRunning) {
            return;
        }
        long now = System.nanoTime();
        if (deadline - now < 0 && !hadGrace) {
            hadGrace = true;
            deadline = now + Math.min(now - deadline, LONGEST_GRACE_NANOS);
        }
        if (deadline - now <= 0) {
            disconnect.run();
        } else if (checkAt - now <= 0 || checkAt - deadline > 0) {
            long delay = Math.min(deadline - now, LONGEST_NANOS);
            var unused = TIMER.schedule(this::check, delay, TimeUnit.NANOSECONDS);
            checkAt = now + delay;
        }
    }
}

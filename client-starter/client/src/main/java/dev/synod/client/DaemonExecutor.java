package dev.synod.client;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads that send a client's requests: daemons, one for each concurrent request. */
public final class DaemonExecutor implements Executor, AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AtomicInteger number = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        var thread = new Thread(task, "synod-client-" + number.incrementAndGet());
        thread.setDaemon(true);
        return thread;
    });
    private final Executor patient;

    public DaemonExecutor(Timers timers) {
        patient = patient(threads, timers);
    }

    /** Daemons that end when they have been idle for a second, so that nobody has to close them. */
    public static Executor onDemand(String name) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
            var thread = new Thread(null, task, name, 0, false);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Runs a task later if no thread can be created now: without its next keep-alive, the session would end. */
    static Executor patient(Executor threads, Timers timers) {
        return new Executor() {
            @Override
            public void execute(Runnable task) {
                try {
                    threads.execute(task);
                } catch (OutOfMemoryError noThread) { // the JVM's error if the system's limit is reached
                    timers.after(PAUSE, () -> execute(task));
                }
            }
        };
    }

    @Override
    public void execute(Runnable task) {
        patient.execute(task);
    }

    /** Interrupts the tasks that run. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}

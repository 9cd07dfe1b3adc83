package dev.synod.client.internal;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that send a client's requests: daemons, one for each concurrent request. */
public final class DaemonExecutor implements Executor, AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.numbered("synod-client"));
    private final Executor patient;

    public DaemonExecutor(Timers timers) {
        patient = patient(threads, timers);
    }

    /** Daemons that end when they have been idle for a second, so that nobody has to close them. */
    public static Executor onDemand(String name) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), Daemons.named(name));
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

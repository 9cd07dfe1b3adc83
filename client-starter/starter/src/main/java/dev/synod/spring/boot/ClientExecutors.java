package dev.synod.spring.boot;

import dev.synod.client.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads that send requests. Not an {@code Executor} bean, which would replace Spring Boot's own. */
public final class ClientExecutors implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Executor executor;
    private final Runnable end;
    private volatile Executor closing = Runnable::run;

    private ClientExecutors(Executor executor, Runnable end) {
        this.executor = executor;
        this.end = end;
    }

    /** Daemon threads, one for each concurrent request. */
    static ClientExecutors daemons(Timers timers) {
        var number = new AtomicInteger();
        var executor = Executors.newCachedThreadPool(task -> {
            var thread = new Thread(task, "synod-client-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        return new ClientExecutors(patient(executor, timers), executor::shutdownNow);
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

    /** Uses another executor and does not close it. Requests block, so it needs a thread for each. */
    public static ClientExecutors of(Executor executor) {
        return new ClientExecutors(executor, () -> {});
    }

    public Executor executor() {
        return executor;
    }

    /** Lets {@code later} decide when a {@link #close} takes effect. */
    void closeBy(Executor later) {
        closing = later;
    }

    @Override
    public void close() {
        closing.execute(end);
    }
}

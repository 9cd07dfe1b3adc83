package dev.synod.spring.internal.call;

import dev.synod.client.internal.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Runs each task in a new thread, so that a slow one holds up no other. If no thread can start, the caller runs it. */
public final class DaemonThreads {

    private final List<Thread> started = new ArrayList<>();

    public void run(String name, Runnable task) {
        try {
            started.add(Daemons.start(name, task));
        } catch (OutOfMemoryError noThread) { // the JVM's error if the system's limit is reached
            try {
                task.run();
            } catch (Exception e) { // the caller has more tasks; Kotlin throws checked exceptions too
                LoggerFactory.getLogger(DaemonThreads.class).error("{} failed", name, e);
            }
        }
    }

    /** Waits for the tasks, at most for {@code patience} in all. */
    public void awaitEnd(Duration patience) {
        var deadline = System.nanoTime() + patience.toNanos();
        try {
            for (var thread : started) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package dev.synod.client.internal;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks one after the other in another executor's threads. A task that fails does not stop the next. */
public final class SerialExecutor implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(SerialExecutor.class);

    private final Executor executor;
    private final ArrayDeque<Runnable> due = new ArrayDeque<>();
    private boolean isRunning;

    public SerialExecutor(Executor executor) {
        this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (due) {
            due.add(task);
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        executor.execute(this::run);
    }

    private void run() {
        try {
            for (var next = next(); next.isPresent(); next = next()) {
                guarded(next.get()).run();
            }
        } catch (Error failed) {
            executor.execute(this::run); // this thread ends, so another one takes the other tasks
            throw failed;
        }
    }

    private Optional<Runnable> next() {
        synchronized (due) {
            var next = Optional.ofNullable(due.poll());
            isRunning = next.isPresent();
            return next;
        }
    }

    /** Wraps a listener so that its exceptions are logged and not thrown. */
    static Runnable guarded(Runnable listener) {
        return () -> {
            try {
                listener.run();
            } catch (Exception e) { // Kotlin throws checked exceptions too
                LOG.warn("a listener failed", e);
            }
        };
    }
}

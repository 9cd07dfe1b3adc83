package dev.synod.client.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Detects that this process was paused, for example by garbage collection or a signal: its timer fires late. */
public final class PauseDetector implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(250);

    private final Timers timers;
    private final Duration least;
    private final List<Consumer<Duration>> listeners = new CopyOnWriteArrayList<>();
    private Optional<Timers.Timer> next = Optional.empty();
    private boolean isClosed;
    private long due;

    /** Reports timers that fire {@code least} or more too late. */
    public PauseDetector(Timers timers, Duration least) {
        this.timers = timers;
        this.least = least;
        schedule();
    }

    /** Calls the listener with the length of each pause. It runs in the timers' thread and must not block. */
    public void onPause(Consumer<Duration> listener) {
        listeners.add(listener);
    }

    /** Starts again after {@link #close}. */
    synchronized void open() {
        isClosed = false;
        next.ifPresent(Timers.Timer::cancel);
        schedule();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        next.ifPresent(Timers.Timer::cancel);
    }

    private void look() {
        var late = Duration.ofNanos(timers.nanos() - due);
        schedule();
        if (late.compareTo(least) >= 0) {
            listeners.forEach(listener -> SerialExecutor.guarded(() -> listener.accept(late)).run());
        }
    }

    private synchronized void schedule() {
        if (!isClosed) {
            due = timers.nanos() + PERIOD.toNanos();
            next = Optional.of(timers.after(PERIOD, this::look));
        }
    }
}

package dev.synod.embedded;

import dev.synod.client.SynodException;
import dev.synod.client.Timers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A clock with timers that stands still until a test advances it, for a process and for its cluster.
 *
 * <p>Tasks run in the order in which they are due. Each task, and everything that follows from it, ends before time
 * advances further.
 */
public final class VirtualTimers implements Timers {

    /** Something else that uses this clock. */
    interface Driven {

        /** When it has to run next. */
        long dueNanos();

        /** Runs everything that is due. */
        void settle();
    }

    private record Task(long at, long number, Runnable work) {}

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    /** The step after a turn of the cluster: nothing, but the threads that it has woken end before the next. */
    @SuppressWarnings("UnnecessaryLambda") // it is known by its identity
    private static final Runnable TURNED = () -> {};

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::number));
    private final List<Driven> driven = new CopyOnWriteArrayList<>();
    private final VirtualThreads workers = new VirtualThreads();
    private final Object advancing = new Object();
    private volatile @Nullable Thread pauser;
    private volatile long nanos;
    private long numbered;

    @Override
    public long nanos() {
        return nanos;
    }

    /** The wall clock, in UTC. It starts at the beginning of 2026. */
    public Clock clock() {
        InstantSource told = () -> BEGINNING.plusNanos(nanos);
        return told.withZone(ZoneOffset.UTC);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        synchronized (tasks) {
            var due = new Task(nanos + Math.max(0, delay.toNanos()), numbered++, task);
            if (due.at() <= nanos && !workers.isStopped()) {
                workers.execute(task);
                return () -> {}; // it has begun
            }
            tasks.add(due);
            return () -> cancel(due);
        }
    }

    private void cancel(Task task) {
        synchronized (tasks) {
            tasks.remove(task);
        }
    }

    /** The executor for the process's requests. Time does not advance while its tasks run, unless they wait. */
    public Executor executor() {
        return workers;
    }

    /**
     * Advances the time. Everything that becomes due on the way has run, at its time, when this method returns.
     *
     * @throws IllegalArgumentException if the time is negative
     * @throws IllegalStateException if a due task does not end, or if a due task calls this method
     */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot go back, but was advanced by " + time);
        }
        workers.checkOutside();
        synchronized (advancing) {
            long end = nanos + time.toNanos();
            runUntil(end);
            nanos = end;
        }
    }

    /** Runs everything that is already due. */
    public void settle() {
        advance(Duration.ZERO);
    }

    private void runUntil(long end) {
        VirtualThreads.Steps steps = () -> next(end);
        workers.settle(Optional::empty);
        driven.forEach(Driven::settle);
        workers.settle(steps);
        for (var step = steps.next(); step.isPresent(); step = steps.next()) {
            if (!step.get().equals(TURNED)) {
                workers.execute(step.get());
            }
            workers.settle(steps);
        }
    }

    /** Pauses the process, as SIGSTOP does: time goes on, but none of its tasks run. */
    public void pause() {
        pauser = Thread.currentThread();
        workers.stop();
    }

    /** Whether the process is paused. */
    public boolean isPaused() {
        return workers.isStopped();
    }

    /** Resumes the process, and runs everything that has become due. */
    public void resume() {
        workers.goOn();
        settle();
    }

    void drive(Driven one) {
        driven.add(one);
    }

    void leave(Driven one) {
        driven.remove(one);
    }

    /** Waits for a future. Time may advance in the meantime. */
    @Override
    public <T> T await(CompletableFuture<T> ready) {
        if (!ready.isDone() && isPaused() && Thread.currentThread().equals(pauser)) { // it would wait forever
            throw new CompletionException(new SynodException.Unavailable("this process is paused. Call resume()"));
        }
        try {
            workers.await(ready, new AtomicInteger());
            return ready.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CompletionException(new SynodException.Unavailable("interrupted while waiting", interrupted));
        } finally {
            workers.leave();
        }
    }

    void await(CompletableFuture<?> ready, AtomicInteger waiting) throws InterruptedException {
        workers.await(ready, waiting);
    }

    /** Called when a waiting thread has its answer. */
    void answered() {
        workers.leave();
    }

    /** Advances the time to what is due next. Returns a task, or runs the cluster, which goes on during a pause. */
    private Optional<Runnable> next(long end) {
        long turn = Long.MAX_VALUE;
        for (var one : driven) {
            turn = Math.min(turn, one.dueNanos());
        }
        synchronized (tasks) {
            var first = workers.isStopped() ? null : tasks.peek();
            if (first != null && first.at() <= end && Math.max(nanos, first.at()) < turn) {
                nanos = Math.max(nanos, first.at());
                return Optional.of(tasks.remove().work());
            }
        }
        if (turn > end) {
            return Optional.empty();
        }
        nanos = Math.max(nanos, turn);
        driven.forEach(Driven::settle);
        return Optional.of(TURNED);
    }
}

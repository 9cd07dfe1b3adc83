package dev.synod.embedded;

import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A clock with timers that stands still until a test advances it, for a process and for its cluster.
 *
 * <p>Tasks run in the order in which they are due. Each task, and everything that follows from it, ends before time
 * advances further.
 *
 * <p>An idle day has 25,000 keep-alives and 86,400 heartbeats. So after the first minute of an advance, while all
 * sessions are well, the time jumps to the next task or expiry. The clock of their upkeep stands still meanwhile, and
 * the cluster counts them as renewed.
 *
 * @hidden
 */
public final class VirtualTimers implements Timers {

    /** Something else that uses this clock. */
    interface Driven {

        /** When it has to run next. */
        long dueNanos();

        /** Runs everything that is due. */
        void settle();

        /** Returns for how many nanoseconds it has nothing to do, and lets these sessions live through them. */
        long skipIdleTime(Set<String> kept, long atMost);
    }

    /** @param upkeep whose task it is; then {@code at} is a time of its clock */
    private record Task(long at, long number, Runnable work, Optional<Upkeep> upkeep) {}

    private static final Comparator<Task> IN_ORDER = Comparator.comparingLong(Task::at).thenComparingLong(Task::number);

    /** In this time a process learns what a test has done to it. */
    private static final long NEVER_SKIPPED = Duration.ofMinutes(1).toNanos();

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    /** The step after a turn of the cluster: nothing, but the threads that it has woken end before the next. */
    @SuppressWarnings("UnnecessaryLambda") // it is known by its identity
    private static final Runnable TURNED = () -> {};

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(IN_ORDER);

    /** Guarded by {@link #tasks}. */
    private final PriorityQueue<Task> upkeepTasks = new PriorityQueue<>(IN_ORDER);

    private final List<Driven> driven = new CopyOnWriteArrayList<>();
    private final VirtualThreads workers = new VirtualThreads();
    private final Object advancing = new Object();
    private volatile @Nullable Thread pauser;
    private volatile long nanos;

    /** The time without what was skipped. */
    private volatile long upkeepNanos;

    /** When a test may last have harmed a session, in {@link #upkeepNanos}. */
    private volatile long disturbed;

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
        return after(delay, task, Optional.empty());
    }

    private Timer after(Duration delay, Runnable task, Optional<Upkeep> upkeep) {
        synchronized (tasks) {
            long wait = Math.max(0, delay.toNanos());
            if (wait == 0 && !workers.isStopped()) {
                workers.execute(task);
                return () -> {}; // it has begun
            }
            var queue = upkeep.isPresent() ? upkeepTasks : tasks;
            var due = new Task((upkeep.isPresent() ? upkeepNanos : nanos) + wait, numbered++, task, upkeep);
            queue.add(due);
            return () -> {
                synchronized (tasks) {
                    queue.remove(due);
                }
            };
        }
    }

    @Override
    public Timers forUpkeep(Upkeep upkeep) {
        return new Timers() {
            @Override
            public long nanos() {
                return upkeepNanos;
            }

            @Override
            public Timer after(Duration delay, Runnable task) {
                return VirtualTimers.this.after(delay, task, Optional.of(upkeep));
            }

            @Override
            public <T> T await(CompletableFuture<T> ready) {
                return VirtualTimers.this.await(ready);
            }
        };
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
            skipNothingYet();
            runUntil(end);
            passTo(end);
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

    /** Lets the next minute pass with all its keep-alives. */
    void skipNothingYet() {
        disturbed = upkeepNanos;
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
        if (upkeepNanos - disturbed > NEVER_SKIPPED && driven.size() == 1 && !workers.isStopped()) {
            skipIdleTime(end);
        }
        long turn = Long.MAX_VALUE;
        for (var one : driven) {
            turn = Math.min(turn, one.dueNanos());
        }
        synchronized (tasks) {
            var queue = isUpkeepFirst() ? upkeepTasks : tasks;
            var first = workers.isStopped() ? null : queue.peek();
            if (first != null && due(first) <= end && Math.max(nanos, due(first)) < turn) {
                passTo(due(first));
                return Optional.of(queue.remove().work());
            }
        }
        if (turn > end) {
            return Optional.empty();
        }
        passTo(turn);
        driven.forEach(Driven::settle);
        return Optional.of(TURNED);
    }

    private boolean isUpkeepFirst() {
        var upkeep = upkeepTasks.peek();
        var other = tasks.peek();
        return other == null
                || (upkeep != null
                        && (due(upkeep) == due(other) ? upkeep.number() < other.number() : due(upkeep) < due(other)));
    }

    private long due(Task task) {
        return task.upkeep().isPresent() ? task.at() + nanos - upkeepNanos : task.at();
    }

    private void passTo(long time) {
        synchronized (tasks) {
            long passed = Math.max(0, time - nanos);
            nanos += passed;
            upkeepNanos += passed;
        }
    }

    private void skipIdleTime(long end) {
        List<Upkeep> keepers;
        long until;
        synchronized (tasks) {
            keepers = upkeepTasks.stream().flatMap(task -> task.upkeep().stream()).distinct().toList();
            until = tasks.isEmpty() ? end : Math.min(end, tasks.element().at());
        }
        var kept = keepers.stream().flatMap(one -> one.keptSince(disturbed).stream()).collect(Collectors.toSet());
        if (until > nanos && kept.size() == keepers.size()) {
            long skipped = driven.getFirst().skipIdleTime(kept, until - nanos);
            synchronized (tasks) {
                nanos += skipped;
            }
        }
    }
}

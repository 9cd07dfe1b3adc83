package dev.synod.embedded;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a process in virtual time. Time advances only when all of them are idle.
 *
 * <p>A day has half a million tasks, and a new thread costs a hundred times more than most of them. So while a test
 * advances the time, a worker that has ended its task goes on with what follows.
 */
final class VirtualThreads implements Executor {

    private static final long PATIENCE = Duration.ofSeconds(20).toNanos();

    /**
     * A worker that is blocked this long waits for something outside the cluster: for a test, or for time to advance.
     */
    private static final long STANDS = Duration.ofMillis(100).toNanos();

    /** The longest time that a task waits for the worker that has handed it on. Then it gets a thread of its own. */
    private static final long LOOK_EVERY = Duration.ofMillis(1).toNanos();

    /** The busy threads. False until a woken thread runs again: its state still shows it as waiting. */
    private final Map<Thread, Boolean> busy = new ConcurrentHashMap<>();

    /** The threads in {@link #await} that an interrupt would wake. */
    private final Set<Thread> awaiting = ConcurrentHashMap.newKeySet();

    private final AtomicLong started = new AtomicLong();

    /** The thread in {@link #settle}. It is unparked at once, since polling would take a tenth of a millisecond. */
    private volatile @Nullable Thread settling;

    /** Tasks that workers have handed on, and that no thread has begun. Has none outside {@link #settle}. */
    private final Queue<Runnable> handedOn = new ConcurrentLinkedQueue<>();

    /** Held to choose the next task. So time cannot advance while a task is on its way to a thread. */
    private final Object choosing = new Object();

    /** What follows when all is idle; null outside {@link #settle}. */
    private volatile @Nullable Steps steps;

    /** How often a worker has gone on with a step. Guarded by {@link #choosing}. */
    private long stepped;

    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    /** The course of time. */
    interface Steps {

        /** Advances the time to the next task, and returns that. Empty if none is due until the end. */
        Optional<Runnable> next();
    }

    private final class Worker extends Thread {

        private final Runnable task;

        Worker(Runnable task) {
            super("synod-virtual-" + started.incrementAndGet());
            this.task = task;
            setDaemon(true);
        }

        /** A worker that this wakes counts as busy before the interrupting thread goes on. */
        @Override
        public void interrupt() {
            if (awaiting.contains(this)) {
                busy.putIfAbsent(this, false);
            }
            super.interrupt();
        }

        @Override
        public void run() {
            try {
                for (var next = task; next != null; next = following()) {
                    pass();
                    next.run();
                    // The next task finds the thread as new.
                    Thread.interrupted();
                    CausalContextHolder.replace(CausalContext.EMPTY);
                }
            } finally {
                rests(this);
            }
        }
    }

    private @Nullable Runnable following() {
        synchronized (choosing) {
            var task = handedOn.poll();
            var now = steps;
            if (task != null || now == null || busy.size() > 1) {
                return task;
            }
            stepped++;
            return now.next().orElse(null);
        }
    }

    @Override
    public void execute(Runnable task) {
        if (steps != null && Thread.currentThread() instanceof Worker) {
            handedOn.add(task);
            if (steps == null) {
                startHandedOn();
            }
        } else {
            start(task);
        }
    }

    private void startHandedOn() {
        for (var task = handedOn.poll(); task != null; task = handedOn.poll()) {
            start(task);
        }
    }

    private void start(Runnable task) {
        var worker = new Worker(task);
        busy.put(worker, true);
        worker.start();
    }

    /**
     * Waits for a future; time may advance in the meantime. When the future completes, the waiting thread counts as
     * busy before the completing thread continues: a worker until its task ends, any other thread until it calls
     * {@link #leave}.
     */
    void await(CompletableFuture<?> ready, AtomicInteger waiting) throws InterruptedException {
        var self = Thread.currentThread();
        var ended = ready.handle((value, failure) -> busy.put(self, false));
        // Here: a test that sees the count may advance the time at once, and one that has advanced it reads the count.
        waiting.incrementAndGet();
        awaiting.add(self);
        if (busy.remove(self, true)) { // unless the future is already complete
            LockSupport.unpark(settling);
        }
        try {
            ended.get();
            awaiting.remove(self);
            busy.put(self, true);
            pass();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        } catch (InterruptedException interrupted) {
            awaiting.remove(self);
            busy.put(self, true);
            throw interrupted;
        } finally {
            waiting.decrementAndGet();
        }
    }

    private void rests(Thread worker) {
        busy.remove(worker);
        if (busy.isEmpty()) {
            LockSupport.unpark(settling);
        }
    }

    /** Called when a thread has its answer. If it is not a worker, time no longer waits for it. */
    void leave() {
        if (!(Thread.currentThread() instanceof Worker)) {
            rests(Thread.currentThread());
        }
    }

    /** Rejects calls from a worker: it would wait for itself. */
    void checkOutside() {
        if (Thread.currentThread() instanceof Worker) {
            throw new IllegalStateException("a task that runs in virtual time cannot advance that time");
        }
    }

    /** Pauses the process: workers stop at their next wait. */
    void stop() {
        if (!isStopped()) { // nobody would open the old gate for the workers that wait there
            gate = new CompletableFuture<>();
        }
    }

    void goOn() {
        gate.complete(null);
    }

    boolean isStopped() {
        return !gate.isDone();
    }

    private void pass() {
        var closed = gate;
        var self = Thread.currentThread();
        if (self instanceof Worker && !closed.isDone()) {
            var opened = closed.thenRun(() -> busy.put(self, false));
            busy.remove(self, true);
            LockSupport.unpark(settling);
            opened.join();
            busy.put(self, true);
        }
    }

    /**
     * Waits until no worker has anything left to do. Only one thread may call it at a time.
     *
     * @param following what the last busy worker goes on with
     */
    void settle(Steps following) {
        settling = Thread.currentThread();
        steps = following;
        try {
            awaitRest();
        } finally {
            synchronized (choosing) {
                steps = null;
                startHandedOn();
            }
        }
    }

    private void awaitRest() {
        long begun = System.nanoTime();
        long moved = begun;
        long seen = 0;
        while (!busy.isEmpty() || !handedOn.isEmpty()) {
            long now = System.nanoTime();
            synchronized (choosing) {
                startHandedOn();
                // An interrupted thread may be marked as busy after its end.
                busy.keySet().removeIf(worker -> worker.getState() == Thread.State.TERMINATED);
                begun = stepped == seen ? begun : now;
                moved = stepped == seen && busy.entrySet().stream().allMatch(VirtualThreads::stands) ? moved : now;
                seen = stepped;
                if (now - moved > STANDS) {
                    steps = null;
                    return;
                }
            }
            if (now - begun > PATIENCE) {
                throw new IllegalStateException("a task that was due does not end: " + busiest());
            }
            LockSupport.parkNanos(LOOK_EVERY);
        }
    }

    private static boolean stands(Map.Entry<Thread, Boolean> worker) {
        return worker.getValue() && switch (worker.getKey().getState()) {
            case WAITING, TIMED_WAITING, TERMINATED -> true;
            case NEW, RUNNABLE, BLOCKED -> false;
        };
    }

    private String busiest() {
        Optional<Thread> one = busy.entrySet().stream()
                .filter(worker -> !stands(worker))
                .<Thread>map(Map.Entry::getKey)
                .findFirst();
        return one.map(thread -> thread.getName() + " at " + Arrays.asList(thread.getStackTrace()))
                .orElse("it has ended now");
    }
}

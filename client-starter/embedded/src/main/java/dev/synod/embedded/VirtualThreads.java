package dev.synod.embedded;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The threads of a process in virtual time, one for each task. Time advances only when all of them are idle. */
final class VirtualThreads implements Executor {

    private static final long PATIENCE = Duration.ofSeconds(20).toNanos();

    /**
     * A worker that is blocked this long waits for something outside the cluster: for a test, or for time to advance.
     */
    private static final long STANDS = Duration.ofMillis(100).toNanos();

    /** The busy threads. False until a woken thread runs again: its state still shows it as waiting. */
    private final Map<Thread, Boolean> busy = new ConcurrentHashMap<>();
    private final AtomicLong started = new AtomicLong();

    /** The thread in {@link #settle}. It is unparked at once, since polling would take a tenth of a millisecond. */
    private volatile @Nullable Thread settling;

    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private final class Worker extends Thread {

        private final Runnable task;

        Worker(Runnable task) {
            super("synod-virtual-" + started.incrementAndGet());
            this.task = task;
            setDaemon(true);
        }

        @Override
        public void run() {
            try {
                pass();
                task.run();
            } finally {
                rests(this);
            }
        }
    }

    @Override
    public void execute(Runnable task) {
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
        if (busy.remove(self, true)) { // unless the future is already complete
            LockSupport.unpark(settling);
        }
        try {
            ended.get();
            busy.put(self, true);
            pass();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        } catch (InterruptedException interrupted) {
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
            busy.remove(Thread.currentThread());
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
            opened.join();
            busy.put(self, true);
        }
    }

    /** Waits until no worker has anything left to do at the current time. Only one thread may call it at a time. */
    void settle() {
        settling = Thread.currentThread();
        long begun = System.nanoTime();
        long moved = begun;
        while (!busy.isEmpty()) {
            // An interrupted thread may be marked as busy after its end.
            busy.keySet().removeIf(worker -> worker.getState() == Thread.State.TERMINATED);
            long now = System.nanoTime();
            moved = busy.entrySet().stream().allMatch(VirtualThreads::stands) ? moved : now;
            if (now - moved > STANDS) {
                return;
            }
            if (now - begun > PATIENCE) {
                throw new IllegalStateException("a task that was due does not end: " + busiest());
            }
            LockSupport.parkNanos(20_000);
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

package dev.synod.client.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;

/**
 * Collects the commands that threads give while a batch is under way, and sends them together in the next. Each is
 * sent once, and batches leave in the order of their commands.
 *
 * <p>A caller that finds nothing under way sends in its own thread, unless another caller waits for that batch: an
 * interrupt must fail only one of them. Other batches are sent by a thread of the executor, which goes on while there
 * are more. Whenever commands are pending, one such thread watches the time for them.
 *
 * @param <C> a command
 * @param <A> its answer
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture equals only itself
public final class Batcher<C, A> {

    /** Sends batches; several at once if one is slow or full. */
    public interface Sender<C, A> {

        /** Returns an answer for each command, in their order. If it throws, all fail with that. */
        List<A> send(List<C> commands);
    }

    /**
     * When a batch leaves.
     *
     * @param largest a batch leaves at once if the sizes of its commands reach this
     * @param holdBack how long a batch that is under way delays the next, at most
     * @param linger how long a command of {@link #tell} may wait for one of {@link #ask}
     */
    public record Limits<C>(ToIntFunction<C> size, int largest, Duration holdBack, Duration linger) {

        /** A loop that takes a lock again does so within the linger, and a usual answer comes within the hold-back. */
        public static <C> Limits<C> usual(ToIntFunction<C> size, int largest) {
            return new Limits<>(size, largest, Duration.ofMillis(10), Duration.ofMillis(1));
        }
    }

    private record Entry<C, A>(C command, int size, boolean isAsked, CompletableFuture<A> answer) {}

    private final Sender<C, A> sender;
    private final Limits<C> limits;
    private final Executor executor;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition dueEarlier = lock.newCondition();
    private final ArrayDeque<Entry<C, A>> pending = new ArrayDeque<>();
    private int pendingSize;

    /** The batch that has left last. */
    private List<Entry<C, A>> newest = List.of();

    // These times are those of System.nanoTime.
    private long heldBackUntil = System.nanoTime();
    private long lingersUntil = heldBackUntil;
    private long watcherWakesAt = heldBackUntil;

    /** Until when a command of {@link #ask} counts as following the last one of {@link #tell}. */
    private long followsUntil = heldBackUntil;

    private boolean wasFollowed;
    private boolean hasWatcher;

    /** @param executor needs a thread for each task. If it has none, pending commands fail with its rejection */
    public Batcher(Sender<C, A> sender, Limits<C> limits, Executor executor) {
        this.sender = sender;
        this.limits = limits;
        this.executor = executor;
    }

    /** Sends a command whose caller waits. It waits for no other one, and this thread may send it before it returns. */
    public CompletableFuture<A> ask(C command) {
        var entry = entry(command, true);
        sendIfFree(List.of(entry));
        return entry.answer();
    }

    /** As {@link #ask}, for a caller that sends its own command in another way. */
    public void flush() {
        sendIfFree(List.of());
    }

    /**
     * Sends a command in another thread. It lingers if another command soon followed the last such one: a release and
     * the next acquire of a loop then share a batch, and no other release is late.
     */
    public CompletableFuture<A> tell(C command) {
        lock.lock();
        try {
            var linger = wasFollowed ? limits.linger() : Duration.ZERO;
            followsUntil = System.nanoTime() + limits.linger().toNanos();
            wasFollowed = false;
            return tell(command, linger);
        } finally {
            lock.unlock();
        }
    }

    /** Sends a command in another thread: with the next batch, or by itself after {@code linger}. */
    public CompletableFuture<A> tell(C command, Duration linger) {
        var entry = entry(command, false);
        lock.lock();
        try {
            long until = System.nanoTime() + linger.toNanos();
            if (pending.isEmpty() || until - lingersUntil < 0) {
                lingersUntil = until;
            }
            add(entry);
            watch();
        } finally {
            lock.unlock();
        }
        return entry.answer();
    }

    /** Takes back the command with this answer. Returns false if it has left. */
    public boolean withdraw(CompletableFuture<A> answer) {
        lock.lock();
        try {
            boolean wasPending = pending.removeIf(entry -> entry.answer().equals(answer));
            pendingSize = pending.stream().mapToInt(Entry::size).sum();
            return wasPending;
        } finally {
            lock.unlock();
        }
    }

    private Entry<C, A> entry(C command, boolean isAsked) {
        return new Entry<>(command, limits.size().applyAsInt(command), isAsked, new CompletableFuture<>());
    }

    private void add(Entry<C, A> entry) {
        pending.add(entry);
        pendingSize += entry.size();
    }

    private void sendIfFree(List<Entry<C, A>> own) {
        List<Entry<C, A>> batch;
        lock.lock();
        try {
            long now = System.nanoTime();
            wasFollowed |= now - followsUntil < 0;
            lingersUntil = now;
            boolean othersWait = pending.stream().anyMatch(Entry::isAsked);
            own.forEach(this::add);
            // A caller sends no batch that lacks its own command.
            boolean fits = pendingSize <= limits.largest() || pending.size() == 1;
            batch = !othersWait && fits && isDue() ? take() : List.of();
            watch();
        } finally {
            lock.unlock();
        }
        if (!batch.isEmpty()) {
            send(batch);
            ended(batch, false);
        }
    }

    private long dueAt() {
        return heldBackUntil - lingersUntil > 0 ? heldBackUntil : lingersUntil;
    }

    private boolean isDue() {
        return !pending.isEmpty() && (pendingSize >= limits.largest() || System.nanoTime() - dueAt() >= 0);
    }

    private List<Entry<C, A>> take() {
        var batch = new ArrayList<Entry<C, A>>();
        int size = 0;
        while (!pending.isEmpty() && (batch.isEmpty() || size + pending.getFirst().size() <= limits.largest())) {
            size += pending.getFirst().size();
            batch.add(pending.removeFirst());
        }
        pendingSize -= size;
        newest = batch;
        heldBackUntil = System.nanoTime() + limits.holdBack().toNanos();
        return batch;
    }

    /** Makes sure that a thread wakes up when the pending commands are due. */
    private void watch() {
        if (pending.isEmpty()) {
            return;
        }
        if (!hasWatcher) {
            startWatcher();
        } else if (pendingSize >= limits.largest() || dueAt() - watcherWakesAt < 0) {
            dueEarlier.signal();
        }
    }

    private void startWatcher() {
        try {
            executor.execute(this::sendWhenDue);
            hasWatcher = true;
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            var unsent = List.copyOf(pending);
            pending.clear();
            pendingSize = 0;
            unsent.forEach(entry -> entry.answer().completeExceptionally(new RejectedExecutionException(noThread)));
        }
    }

    private void sendWhenDue() {
        for (var batch = awaitDue(); !batch.isEmpty(); batch = ended(batch, true)) {
            send(batch);
        }
    }

    /** Returns no commands if other threads have taken them. */
    private List<Entry<C, A>> awaitDue() {
        lock.lock();
        try {
            try {
                while (!pending.isEmpty() && !isDue()) {
                    watcherWakesAt = dueAt();
                    dueEarlier.awaitNanos(watcherWakesAt - System.nanoTime());
                }
            } catch (InterruptedException closing) {
                // The commands leave at once. With the flag, their connection would be closed.
            }
            hasWatcher = false;
            var batch = pending.isEmpty() ? List.<Entry<C, A>>of() : take();
            watch();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void send(List<Entry<C, A>> batch) {
        try {
            var answers = sender.send(batch.stream().map(Entry::command).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).answer().complete(answers.get(i));
            }
        } catch (RuntimeException | Error failed) {
            batch.forEach(entry -> entry.answer().completeExceptionally(failed));
        }
    }

    /** Lets the next batch leave. Returns it if it is due, and if this thread {@code goesOn}. */
    @SuppressWarnings("ReferenceEquality") // two batches are never the same
    private List<Entry<C, A>> ended(List<Entry<C, A>> batch, boolean goesOn) {
        lock.lock();
        try {
            if (batch == newest) {
                newest = List.of();
                heldBackUntil = System.nanoTime();
            }
            var next = goesOn && isDue() ? take() : List.<Entry<C, A>>of();
            watch();
            return next;
        } finally {
            lock.unlock();
        }
    }
}

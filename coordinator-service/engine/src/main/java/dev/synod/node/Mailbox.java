package dev.synod.node;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The queue of inputs for the loop. Any thread may add to it. If it is full, it refuses new inputs. If many threads add
 * at once, it may exceed its limit by a few.
 */
final class Mailbox {

    /**
     * One input.
     *
     * @param work what the loop does with it
     * @param refused runs instead if the input is refused
     */
    private record Input(Runnable work, Runnable refused) {}

    /** Refuses an input for whose answer a client waits. */
    @FunctionalInterface
    interface RequestRefusal extends Runnable {}

    private static final Input END_OF_TURN = new Input(() -> {}, () -> {});

    private final int bound;
    private final ConcurrentLinkedQueue<Input> inputs = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile @Nullable Thread sleeper;
    private volatile boolean closed;

    Mailbox(int bound) {
        this.bound = bound;
    }

    /** Queues {@code work} for the loop. If the mailbox is full or closed, runs {@code refused} instead. */
    void put(Runnable work, Runnable refused) {
        if (add(work, refused)) {
            wake();
        }
    }

    /** As {@link #put}, but does not wake the loop. Returns whether {@code work} is queued. */
    boolean add(Runnable work, Runnable refused) {
        if (closed || waiting.get() >= bound) {
            refused.run();
            return false;
        }
        waiting.incrementAndGet();
        inputs.add(new Input(work, refused));
        if (closed) {
            refuseAll(); // closed in the meantime: no turn would process this input
        }
        return true;
    }

    /** As {@link #add}, even if the mailbox is full. For results of tasks that the loop itself has started. */
    void addAlways(Runnable work) {
        waiting.incrementAndGet();
        inputs.add(new Input(work, () -> {}));
        if (closed) {
            refuseAll();
        }
    }

    /** Whether the loop sleeps, or is about to. */
    boolean isLoopAsleep() {
        return sleeper != null;
    }

    void wake() {
        var asleep = sleeper;
        if (asleep != null) {
            LockSupport.unpark(asleep);
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Refuses all waiting and future inputs, because the loop has ended. */
    void close() {
        closed = true;
        refuseAll();
    }

    private void refuseAll() {
        for (var input = inputs.poll(); input != null; input = inputs.poll()) {
            input.refused().run();
        }
    }

    /** Removes and refuses the requests of clients. Either this method or the loop gets a request, never both. */
    void refuseRequests() {
        for (var input : inputs) {
            if (input.refused() instanceof RequestRefusal && inputs.remove(input)) {
                waiting.decrementAndGet();
                input.refused().run();
            }
        }
    }

    int size() {
        return waiting.get();
    }

    /**
     * Runs the inputs that are in the mailbox now. Inputs that come in the meantime wait for the next turn.
     *
     * @param first runs before them, and reads the time of the turn. No input is newer than that, however long this
     *     thread pauses. Otherwise a session's time could start before its client has sent the keep-alive
     */
    @SuppressWarnings("ReferenceEquality") // a sentinel
    void drain(Runnable first) {
        inputs.add(END_OF_TURN);
        first.run();
        for (var input = inputs.poll(); input != null && input != END_OF_TURN; input = inputs.poll()) {
            waiting.decrementAndGet();
            input.work().run();
        }
    }

    /** Parks the loop until an input comes, for at most {@code nanos}. May return early. */
    void sleep(long nanos) {
        sleeper = Thread.currentThread();
        if (inputs.isEmpty()) {
            LockSupport.parkNanos(this, nanos);
        }
        sleeper = null;
    }
}

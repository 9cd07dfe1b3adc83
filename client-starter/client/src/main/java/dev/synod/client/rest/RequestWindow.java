package dev.synod.client.rest;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits how many new requests are without an answer. Further ones wait here, oldest first. A node would refuse most of
 * a burst of thousands, and each refusal costs a connection and a second.
 *
 * <p>A request counts only while it is new: it may wait for a lock, or at a node that has stopped.
 */
final class RequestWindow {

    private final int size;
    private final long newForNanos;

    /** Held by the oldest thread that waits, so that only one watches the time. */
    private final ReentrantLock queue = new ReentrantLock(true);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();
    private final ArrayDeque<Permit> taken = new ArrayDeque<>();

    RequestWindow(int size, Duration newFor) {
        this.size = size;
        newForNanos = newFor.toNanos();
    }

    /** A busy node still serves or queues so many requests, and answers them in this time. */
    static RequestWindow standard() {
        return new RequestWindow(64, Duration.ofMillis(100));
    }

    /** The permit of one request. Close it when the request has ended. */
    final class Permit implements AutoCloseable {

        private long newUntil;
        private boolean hasWaited;

        boolean hasWaited() {
            return hasWaited;
        }

        @Override
        public void close() {
            lock.lock();
            try {
                taken.remove(this);
                answered.signal();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Waits until a request may be sent. Empty if the patience ends first, or if the thread is interrupted. */
    Optional<Permit> enter(long patienceNanos) {
        var permit = new Permit();
        permit.hasWaited = queue.isLocked() || queue.hasQueuedThreads() || !tryTake(permit);
        try {
            boolean isTaken = !permit.hasWaited || await(permit, System.nanoTime() + patienceNanos);
            return isTaken ? Optional.of(permit) : Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private boolean await(Permit permit, long deadline) throws InterruptedException {
        if (!queue.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        lock.lock();
        try {
            while (!tryTake(permit)) {
                long now = System.nanoTime();
                if (deadline - now <= 0) {
                    return false;
                }
                answered.awaitNanos(Math.min(deadline - now, taken.getFirst().newUntil - now));
            }
            return true;
        } finally {
            lock.unlock();
            queue.unlock();
        }
    }

    private boolean tryTake(Permit permit) {
        lock.lock();
        try {
            long now = System.nanoTime();
            if (taken.size() == size && taken.getFirst().newUntil - now <= 0) {
                taken.removeFirst();
            }
            permit.newUntil = now + newForNanos;
            return taken.size() < size && taken.add(permit);
        } finally {
            lock.unlock();
        }
    }
}

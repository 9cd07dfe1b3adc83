package dev.synod.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The locks of a cluster with one process. As in a cluster, they do not belong to a thread. */
public final class LocalLocks implements Locks {

    private final Map<String, Hold> held = new HashMap<>();
    private long tokens;

    /** Whether another process would get it now. */
    synchronized boolean isFree(String lock) {
        return !held.containsKey(lock);
    }

    public synchronized boolean isAnyHeld() {
        return !held.isEmpty();
    }

    /** Number of locks that were granted until now. */
    synchronized long granted() {
        return tokens;
    }

    /** Ends the session of the process that has it. */
    void lose(String lock) {
        HeldLock lost;
        synchronized (this) {
            lost = requireNonNull(held.get(lock));
        }
        lost.close();
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, Duration wait) {
        return tryAcquireAll(new TreeSet<>(Set.of(lock)), wait);
    }

    /** No test lasts until an end time, so a lock with one is like any other. */
    @Override
    public Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait) {
        if (options.keepFor().isEmpty() && !options.equals(LockOptions.EXCLUSIVE)) {
            throw new UnsupportedOperationException();
        }
        return tryAcquire(lock, wait);
    }

    @Override
    public synchronized Optional<HeldLock> tryAcquireAll(SortedSet<String> locks, Duration wait) {
        long end = System.nanoTime() + Timers.finite(wait).toNanos();
        while (locks.stream().anyMatch(held::containsKey)) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return Optional.empty();
            }
            try {
                wait(left);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        var hold = new Hold(new TreeSet<>(locks), ++tokens);
        locks.forEach(lock -> held.put(lock, hold));
        return Optional.of(hold);
    }

    @Override
    public synchronized boolean isCurrent(String lock, long fencingToken) {
        var hold = held.get(lock);
        return hold != null && hold.fencingToken() == fencingToken;
    }

    private final class Hold implements HeldLock {

        private final SortedSet<String> locks;
        private final long fencingToken;

        Hold(SortedSet<String> locks, long fencingToken) {
            this.locks = locks;
            this.fencingToken = fencingToken;
        }

        @Override
        public String name() {
            return String.join(",", locks);
        }

        @Override
        public long fencingToken() {
            return fencingToken;
        }

        @Override
        public boolean isValid() {
            return isCurrent(locks.first(), fencingToken);
        }

        @Override
        public Duration remaining() {
            return isValid() ? Duration.ofSeconds(5) : Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {
            // Nobody is told: a process may notice late.
        }

        @Override
        public void close() {
            synchronized (LocalLocks.this) {
                locks.forEach(lock -> held.remove(lock, this));
                LocalLocks.this.notifyAll();
            }
        }
    }
}

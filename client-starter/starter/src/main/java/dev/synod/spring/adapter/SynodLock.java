package dev.synod.spring.adapter;

import dev.synod.client.Lease;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock of the cluster as a {@link Lock}. It is reentrant: the thread that locked it can lock it again without a
 * request, and must unlock it as often. To hand work to another thread, use {@link Locks}, whose locks do not belong to
 * a thread. If a thread ends without unlocking, the lock stays locked until the process's session ends.
 *
 * <p>Unlike a lock in one JVM, it can be lost while it is locked: when the session ends, or at the end of its time to
 * live. {@link #lease} then is no longer valid, and {@link #unlock} and further locking throw {@link LockLostException}
 * until the lock has been unlocked as often as it was locked. If an operator breaks the lock, the process notices it
 * with the session's next keep-alive. Until then, and if the thread is paused right after a check, only the fencing
 * token protects the data.
 *
 * <p>If Synod cannot be reached, {@link #lock} and {@link #lockInterruptibly} wait until it answers. {@code tryLock}
 * throws {@link SynodException}. At the beginning of an outage, it and {@link #unlock} may take about 10 s longer.
 */
public class SynodLock implements Lock {

    /** The longest wait of one request, for callers that wait forever. */
    private static final Duration LONG = Duration.ofDays(365);

    private final ThreadLocks threads;
    private final String name;

    SynodLock(ThreadLocks threads, String name) {
        this.threads = threads;
        this.name = name;
    }

    private interface Waiting<T> {
        T interruptibly() throws InterruptedException;
    }

    /** The current thread's lease with its fencing token; empty if this thread has not locked it. */
    public final Optional<Lease> lease() {
        return threads.mine(name).map(mine -> mine.hold);
    }

    /** Waits for the lock. An interrupt does not end the wait, but sends the thread to the back of the queue. */
    @Override
    public final void lock() {
        untilLocked(Optional.empty());
    }

    /** As {@link #lock()}, but the lock is lost after {@code ttl} if it is still locked then. */
    public final void lock(Duration ttl) {
        untilLocked(Optional.of(positive(ttl)));
    }

    private void untilLocked(Optional<Duration> ttl) {
        boolean isLocked = false;
        while (!isLocked) {
            isLocked = uninterrupted(() -> take(LONG, ttl));
        }
    }

    @Override
    public final void lockInterruptibly() throws InterruptedException {
        boolean isLocked = false;
        while (!isLocked) {
            isLocked = take(LONG, Optional.empty());
        }
    }

    @Override
    public final boolean tryLock() {
        return uninterrupted(() -> take(Duration.ZERO, Optional.empty()));
    }

    @Override
    public final boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return take(Duration.ofNanos(unit.toNanos(time)), Optional.empty());
    }

    /** As {@link #tryLock(long, TimeUnit)}, but the lock is lost after {@code ttl} if it is still locked then. */
    public final boolean tryLock(Duration wait, Duration ttl) throws InterruptedException {
        return take(wait, Optional.of(positive(ttl)));
    }

    static Duration positive(Duration ttl) {
        if (ttl.isNegative() || ttl.isZero()) {
            throw new IllegalArgumentException("a lock's time to live must be more than 0, not " + ttl);
        }
        return ttl;
    }

    private boolean take(Duration wait, Optional<Duration> ttl) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted before requesting the lock " + name);
        }
        var before = threads.mine(name);
        if (before.isPresent()) {
            var mine = before.get();
            requireValid(mine.hold);
            mine.times++;
            ttl.ifPresent(mine.hold::prolong);
            return true;
        }
        try {
            return threads.take(name, within(wait), ttl);
        } catch (SynodException e) {
            if (!Thread.interrupted()) {
                throw e;
            }
            var interrupted = new InterruptedException("interrupted while waiting for the lock " + name);
            interrupted.initCause(e);
            throw interrupted;
        }
    }

    private static Duration within(Duration wait) {
        if (wait.isNegative()) {
            return Duration.ZERO;
        }
        return wait.compareTo(LONG) > 0 ? LONG : wait;
    }

    /** Waits again after each interruption, and restores the interrupt flag at the end. */
    private static <T> T uninterrupted(Waiting<T> waiting) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return waiting.interruptibly();
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Unlocks the lock once.
     *
     * @throws IllegalMonitorStateException if the current thread has not locked it
     * @throws LockLostException if it was lost while it was locked; this call still counts as unlocking
     */
    @Override
    public final void unlock() {
        var mine = require();
        mine.times--;
        if (mine.times > 0) {
            requireValid(mine.hold);
        } else if (!threads.giveBack(name, mine)) {
            throw new LockLostException(name, mine.hold.fencingToken());
        }
    }

    /** Restarts the time to live, if there is one. Otherwise the session renews the lock. */
    final void renew() {
        var hold = require().hold;
        requireValid(hold);
        hold.renew();
    }

    /** Sets a new time to live, which begins now. */
    final void renew(Duration ttl) {
        var hold = require().hold;
        requireValid(hold);
        hold.limit(positive(ttl));
    }

    /** Gives it the time to live as if the thread's last call to lock had named it. */
    final void limit(Duration ttl) {
        var mine = require();
        if (mine.times == 1) {
            mine.hold.limit(ttl);
        } else {
            mine.hold.prolong(ttl);
        }
    }

    private ThreadLocks.Owned require() {
        return threads.mine(name)
                .orElseThrow(() -> new IllegalMonitorStateException("the lock " + name + " is not locked by the thread "
                        + Thread.currentThread().getName()));
    }

    private void requireValid(LimitedHold hold) {
        if (!hold.isValid()) {
            throw new LockLostException(name, hold.fencingToken());
        }
    }

    /** Not supported: the cluster has no conditions. Publish an event instead. */
    @Override
    public final Condition newCondition() {
        throw new UnsupportedOperationException("a lock of the cluster has no conditions: publish an event instead");
    }

    @Override
    public final String toString() {
        return "SynodLock " + name;
    }
}

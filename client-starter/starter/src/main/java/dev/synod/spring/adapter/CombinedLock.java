package dev.synod.spring.adapter;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A lock of Synod and one of another registry, held together or not at all. Synod's is taken first: the session renews
 * it during the wait for the other, whose time to live would run out meanwhile.
 */
class CombinedLock implements Lock {

    final SynodLock ours;
    private final Lock theirs;

    CombinedLock(SynodLock ours, Lock theirs) {
        this.ours = ours;
        this.theirs = theirs;
    }

    /** Takes the other lock. Returns false if it is not free in time. */
    interface Attempt<E extends Exception> {
        boolean take() throws E;
    }

    /** Call it with Synod's lock, which is given back unless the attempt succeeds. */
    final <E extends Exception> boolean then(Attempt<E> attempt) throws E {
        boolean hasBoth = false;
        try {
            hasBoth = attempt.take();
        } finally {
            if (!hasBoth) {
                ours.unlock();
            }
        }
        if (hasBoth && !ours.lease().orElseThrow().isValid()) {
            unlock(); // throws, since Synod's lock was lost during the wait
        }
        return hasBoth;
    }

    @Override
    public final void lock() {
        ours.lock();
        then(() -> {
            theirs.lock();
            return true;
        });
    }

    @Override
    public final void lockInterruptibly() throws InterruptedException {
        ours.lockInterruptibly();
        then(() -> {
            theirs.lockInterruptibly();
            return true;
        });
    }

    @Override
    public final boolean tryLock() {
        return ours.tryLock() && then(theirs::tryLock);
    }

    @Override
    public final boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        long begun = System.nanoTime();
        return ours.tryLock(time, unit)
                && then(() -> theirs.tryLock(rest(unit.toNanos(time), begun).toMillis(), TimeUnit.MILLISECONDS));
    }

    /** At most a year: a registry adds the wait to the time of day. */
    private static Duration rest(long nanos, long begun) {
        long wait = Math.max(0, Math.min(nanos, TimeUnit.DAYS.toNanos(365)));
        return Duration.ofNanos(Math.max(0, wait - (System.nanoTime() - begun)));
    }

    @Override
    public final void unlock() {
        try {
            theirs.unlock();
        } finally {
            ours.unlock();
        }
    }

    @Override
    public final Condition newCondition() {
        return ours.newCondition();
    }

    @Override
    public final String toString() {
        return ours + " and " + theirs;
    }

    /** With a time to live, which begins when both are held. Only for Spring Integration 7. */
    static final class Timed extends CombinedLock implements DistributedLock {

        private final DistributedLock timed;

        Timed(SynodLock ours, DistributedLock theirs) {
            super(ours, theirs);
            timed = theirs;
        }

        @Override
        public void lock(Duration ttl) {
            SynodLock.positive(ttl);
            ours.lock();
            then(() -> {
                timed.lock(ttl);
                return true;
            });
            ours.limit(ttl);
        }

        @Override
        public boolean tryLock(Duration wait, Duration ttl) throws InterruptedException {
            SynodLock.positive(ttl);
            long begun = System.nanoTime();
            long nanos = TimeUnit.NANOSECONDS.convert(wait);
            if (!ours.tryLock(nanos, TimeUnit.NANOSECONDS) || !then(() -> timed.tryLock(rest(nanos, begun), ttl))) {
                return false;
            }
            ours.limit(ttl);
            return true;
        }
    }
}

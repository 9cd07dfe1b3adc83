package dev.synod.spring.adapter;

import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.lease.ThreadLeases;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Assigns locks of the cluster to threads, for code that uses {@code Lock}. The cluster only knows the process's
 * session, so the owning thread is stored here.
 *
 * <p>Nothing is stored for a lock that no thread holds. Threads of one process wait in the cluster's queue, like those
 * of several processes. So no local lock can stay locked after the cluster's lock is lost.
 */
public final class ThreadLocks implements OwnedLock {

    private final ConcurrentHashMap<Owner, Owned> owned = new ConcurrentHashMap<>();
    private final PendingHolds pending = new PendingHolds();
    private final Locks locks;
    private final LimitedHold.Timing timing;

    /**
     * Creates the locks. The timers end locks at their time to live, and the executor releases them.
     *
     * @hidden
     */
    public ThreadLocks(Locks locks, Timers timers, Executor executor) {
        this.locks = locks;
        timing = new LimitedHold.Timing(timers, executor);
    }

    private record Owner(Thread thread, String lock) {}

    /** A thread's lock, and how often the thread has locked it. Only that thread reads it. */
    static final class Owned {

        final LimitedHold hold;
        final Runnable unlocked;
        int times = 1;

        Owned(LimitedHold hold) {
            this.hold = hold;
            unlocked = ThreadLeases.locked(hold);
        }
    }

    /** The lock of this name; all objects for one name are the same lock. */
    public SynodLock lock(String name) {
        return new SynodLock(this, name);
    }

    /** Number of locks that threads or their transactions hold now, without lost ones. */
    @Override
    public int held() {
        return (int) owned.values().stream().filter(each -> each.hold.isValid()).count() + pending.count();
    }

    Optional<Owned> mine(String lock) {
        return Optional.ofNullable(owned.get(new Owner(Thread.currentThread(), lock)));
    }

    /** Acquires the lock for the current thread. Returns false if it is not free in time. */
    boolean take(String lock, Duration wait, Optional<Duration> ttl) {
        var granted = locks.tryAcquire(lock, wait);
        granted.ifPresent(held -> own(lock, held, ttl));
        return granted.isPresent();
    }

    private void own(String lock, HeldLock held, Optional<Duration> ttl) {
        var hold = new LimitedHold(held, timing);
        ttl.ifPresent(hold::limit);
        owned.put(new Owner(Thread.currentThread(), lock), new Owned(hold));
        // Makes the writes of the previous holder visible, also if it was a thread of this process.
        VarHandle.acquireFence();
    }

    /** Releases the lock. Returns whether it was still valid. */
    boolean giveBack(String lock, Owned mine) {
        VarHandle.releaseFence();
        pending.add(mine.hold);
        owned.remove(new Owner(Thread.currentThread(), lock));
        mine.unlocked.run();
        return mine.hold.giveBack();
    }
}

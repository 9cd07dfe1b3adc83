package dev.synod.client;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;

/** The locks of the cluster. They are held by this process's session, not by a thread. */
public interface Locks {

    /**
     * Returns these locks for use by one annotated method. Metrics then carry the name template, such as
     * {@code payout-#{#account}}, instead of the many names it produces.
     */
    default Locks writtenAs(String template) {
        return this;
    }

    /** Acquires an exclusive lock. Returns empty if it is not free within {@code wait}. */
    Optional<HeldLock> tryAcquire(String lock, Duration wait);

    /** Acquires a lock as the options say. Returns empty if it is not free within {@code wait}. */
    Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait);

    /** Acquires all these locks or none, so without deadlocks. Empty if they are not free within {@code wait}. */
    Optional<HeldLock> tryAcquireAll(SortedSet<String> locks, Duration wait);

    /**
     * Acquires an exclusive lock.
     *
     * @throws LockUnavailableException if it is not free within {@code wait}
     */
    default HeldLock acquire(String lock, Duration wait) {
        return tryAcquire(lock, wait).orElseThrow(() -> new LockUnavailableException(lock, wait));
    }

    /** Asks the cluster whether this is the fencing token of a current holder. */
    boolean isCurrent(String lock, long fencingToken);
}

package dev.synod.client;

import java.util.Optional;

/**
 * A lock, or several acquired together, that this process holds until it calls {@link #close} or its session ends.
 *
 * <p>Close it even if it is lost. Until then, the process takes its work to be running, and keeps the lock from others
 * as long as the cluster has its session: after an outage of Synod, and at a shutdown.
 *
 * <p>If an operator breaks the lock, this process notices it with the next keep-alive, after at most a third of the
 * TTL. The lock's fencing token is invalid at once.
 */
public interface HeldLock extends Lease, AutoCloseable {

    /**
     * Releases the lock. If Synod cannot be reached, the release is repeated until the session has ended. Never throws.
     */
    @Override
    void close();

    /**
     * As {@link #close}, but may return before Synod has the release. For a moment, another process can then find the
     * lock taken; this one cannot.
     */
    default void closeInBackground() {
        close();
    }

    /** Its end time, if it was acquired with {@link LockOptions#keptFor}. It then outlasts the session. */
    default Optional<TimedHold> timed() {
        return Optional.empty();
    }
}

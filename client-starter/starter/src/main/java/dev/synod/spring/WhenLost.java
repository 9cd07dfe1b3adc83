package dev.synod.spring;

/** What happens to a running call if its process loses the lead or the lock. */
public enum WhenLost {
    /** The call continues. Its later writes are rejected only where something checks the fencing token. */
    FENCE_ONLY,
    /** The thread of the call is interrupted. */
    INTERRUPT,
    /**
     * The stage or publisher that the call has returned is cancelled. If a leader's method also has a lock, only the
     * caller's stage fails: the method's own stage goes on, and keeps the lock until it is complete. A publisher
     * gives the lock back when it is cancelled, even if a blocking step of it still runs.
     */
    CANCEL
}

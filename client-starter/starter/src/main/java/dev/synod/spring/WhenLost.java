package dev.synod.spring;

/**
 * What happens to a running call if its instance loses the lead or the lock, or if the call outlasts the drain timeout
 * of a shutdown.
 */
public enum WhenLost {
    /** The call continues. Its later writes are rejected only where something checks the fencing token. */
    FENCE_ONLY,
    /** The thread of the call is interrupted. */
    INTERRUPT,
    /**
     * The stage or publisher that the call has returned is cancelled. If a leader's method also has a lock, only the
     * caller's stage fails: the method's own stage goes on, and keeps the lock until it is complete. A publisher
     * keeps the lock until its running steps have ended.
     */
    CANCEL
}

package dev.synod.spring;

import dev.synod.client.LockUnavailableException;

/** What a call does if it may not run in this instance now, because another instance leads or holds the lock. */
public enum Otherwise {
    /**
     * It does nothing. It returns null, an empty Optional, or a stage or publisher that completes without a value. In
     * Kotlin, declare a nullable return type if a caller uses the result. Under a lock or a limit, a method that
     * answers web requests fails instead. A message listener is refused at the start.
     */
    SKIP,
    /** It throws {@link NotLeaderException} or {@link LockUnavailableException}. */
    FAIL,
    /** It calls the method named by the annotation's {@code fallback}, with the same arguments. */
    FALL_BACK,
    /**
     * It fails inside a web request, a broker's message or a {@link CausalListener}, which would count as done without
     * it. Any other call is skipped, such as one of a scheduler or a start-up event.
     */
    AUTO
}

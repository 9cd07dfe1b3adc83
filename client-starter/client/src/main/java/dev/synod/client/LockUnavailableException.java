package dev.synod.client;

import java.time.Duration;

/** Thrown if a lock is not free within the waiting time. */
public final class LockUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public LockUnavailableException(String lock, Duration waited) {
        super("the lock " + lock + " was not free within " + waited.toMillis() + " ms");
    }

    /** Says also why it was not free. */
    public LockUnavailableException(String lock, Duration waited, String why) {
        super("the lock " + lock + " was not free within " + waited.toMillis() + " ms: " + why);
    }
}

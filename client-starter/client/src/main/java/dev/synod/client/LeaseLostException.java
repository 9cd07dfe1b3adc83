package dev.synod.client;

/** Thrown if this process no longer has the lock, lead or run that it needs. */
public final class LeaseLostException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public LeaseLostException(String name, long fencingToken) {
        super(name + " with fencing token " + fencingToken + " is lost: the session ended, or may have ended");
    }
}

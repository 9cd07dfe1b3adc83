package dev.synod.client;

/**
 * One key of a group, while this process owns it. If the key comes back later, it is another partition with a larger
 * fencing token. {@link #name} is that of the key's election, such as {@code tenants:partitions:acme}.
 *
 * <p>To hand it on is a release: {@link #isValid} becomes false, but the actions of {@link #onLost} do not run.
 */
public interface Partition extends Lease {

    /** The key, as the application has offered it. */
    String key();

    /**
     * Begins some work on the key, which then stays with this process until {@link #endCall}. Sends no request.
     *
     * @return false if no work may begin: the listener has not accepted the key yet, or it is moving on or lost
     */
    boolean beginCall();

    /** Call it once for each {@link #beginCall} that has returned true, in any thread. */
    void endCall();
}

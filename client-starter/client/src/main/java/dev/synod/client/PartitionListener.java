package dev.synod.client;

/**
 * Hears which keys this process owns. The listeners of a group are called one at a time, so start long work in another
 * thread. For each key, {@link #assigned} and {@link #revoked} alternate.
 */
public interface PartitionListener {

    /**
     * This process now owns the key. No call for the key begins before this has returned. If it throws,
     * {@link #revoked} follows, and it is called again after 5 s.
     */
    default void assigned(Partition partition) {}

    /**
     * Stop all work on the key before you return. If the key moves on in order, its calls have ended, the partition is
     * still valid, and nobody else gets it until this has returned. If it is lost, this comes at once.
     */
    default void revoked(Partition partition) {}
}

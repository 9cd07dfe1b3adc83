package dev.synod.node.port;

import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Stores a node's durable state: a snapshot, and the records written since. Implementations use files, a database or a
 * simulated disk, and must all pass the same contract test.
 *
 * <p>Only one thread at a time uses it, unless a method says otherwise. Every exception ends the node: after a failed
 * write or fsync it is unknown what is stored, so the node never retries. A full disk is no failure: the method returns
 * {@code false} and has written nothing.
 */
public interface Journal extends AutoCloseable {

    /**
     * Whether the data survives a restart of the process. If not, the node never votes, even as a member: it would
     * forget its promises (invariant P1A). Such a journal need not keep snapshots.
     */
    default boolean isPersistent() {
        return true;
    }

    /**
     * Whether it is on another machine. A call can then take a minute, so only the node's own thread may wait for it.
     */
    default boolean isRemote() {
        return false;
    }

    /** The identity of the disk: drawn at random when the journal was created, and the same after each restart. */
    DiskId disk();

    /**
     * The snapshot of the last {@link #compactTo}; empty if there was none. Any thread may call this, also before
     * {@link #replay}.
     */
    Optional<Snapshot> snapshot();

    /**
     * Passes every record since {@link #snapshot} to {@code reader}, oldest first. Called once, before the first {@link
     * #append}.
     */
    void replay(Consumer<Persist> reader);

    /** Appends a record. It is durable only after {@link #sync}. */
    void append(Persist written);

    /**
     * Makes all appended records durable. Returns false if the disk is full. Then none of them may be relied on, and a
     * later call tries again.
     */
    boolean sync();

    /**
     * A thread in which the node may call {@link #sync}; empty if there is none. During such a sync, the node neither
     * appends nor compacts, but it may call the other methods. {@link #close} then waits for the sync.
     */
    default Optional<Executor> syncThread() {
        return Optional.empty();
    }

    /**
     * Throws if another process has taken this journal over. The node calls this before it sends answers that need no
     * new record.
     */
    void checkOwnership();

    /**
     * Stores a snapshot durably. The journal uses it only after {@link #compactTo}. Any thread may call this, but only
     * one at a time. Returns false if the disk is full: then nothing has changed.
     */
    boolean storeSnapshot(Snapshot snapshot);

    /**
     * Replaces the whole content with the stored snapshot up to {@code through} and these records. This is atomic and
     * durable. All appended records must be synced before. Returns false if the disk is full: then nothing has changed.
     */
    boolean compactTo(Slot through, List<Persist> records);

    @Override
    void close();
}

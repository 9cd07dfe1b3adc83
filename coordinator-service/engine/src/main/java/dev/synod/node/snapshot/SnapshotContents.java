package dev.synod.node.snapshot;

import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.StateDigest;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.util.Optional;

/**
 * The content of a snapshot: the metadata for Paxos, and the state after the last decree that it covers.
 *
 * @param state mutable and not copied
 * @param difference a digest of the state that is not that of the majority; empty if none is known. Such a snapshot
 *     never leaves its node
 */
public record SnapshotContents(
        SnapshotMetadata foundation, CoordinationState state, Optional<StateDigest> difference) {

    /** Creates the content of a snapshot whose state is right, as far as is known. */
    public SnapshotContents(SnapshotMetadata foundation, CoordinationState state) {
        this(foundation, state, Optional.empty());
    }

    public Slot through() {
        return foundation.through();
    }

    /**
     * Turns this state into the start of a new cluster. Its slots, and so its fencing tokens, start above {@code
     * through}; the founding says how far.
     *
     * @throws IllegalArgumentException if {@code through} is not above the last slot of this snapshot
     */
    public SnapshotContents raised(Slot through, Configuration initial) {
        if (!through.isAbove(through())) {
            throw new IllegalArgumentException("slot " + through + " must be above " + through());
        }
        state.raisePosition(new Position(through.number()));
        return new SnapshotContents(foundation.raised(through, initial), state);
    }
}

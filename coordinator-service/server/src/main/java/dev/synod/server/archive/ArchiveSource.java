package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.Optional;

/**
 * Provides the events to archive, and learns how far they are archived. The local node implements it. Methods return an
 * empty result if the node cannot answer now; the archive then asks again.
 */
public interface ArchiveSource {

    /** The position up to which this node has applied the ledger. */
    Position applied();

    /**
     * Events after a position, in the order of the ledger and of their topics. Always all events of a decree, about
     * {@code limit}.
     */
    Page after(Position position, int limit);

    /** The sequence that all cursors of a topic have passed; {@link Long#MAX_VALUE} if it has none. */
    Optional<Long> readByAll(TopicName topic);

    /** Empty until this node knows them. */
    Optional<VoterDisks> disks();

    /** This node's ballot if it is president. */
    Optional<ArchiveFence> presiding();

    /** The archived position in the replicated state; empty if the state expects no archive. */
    Optional<Position> told();

    /** Updates the archived position in the replicated state. The update may be lost; then the archive repeats it. */
    void tell(Optional<Position> through);

    /**
     * Events of the ledger.
     *
     * @param through there are no other events after the requested position, up to this one
     */
    record Page(List<StampedEvent> events, Position through) {

        /** A page without events. */
        public static Page nothingAfter(Position position) {
            return new Page(List.of(), position);
        }
    }
}

package dev.synod.server.archive;

import dev.synod.coordination.name.Position;
import java.util.Optional;

/**
 * The archive's status, for operators.
 *
 * @param through the archived position that this node knows of
 * @param lag decrees applied but not archived yet; 0 if another node archives
 * @param written events that this node has archived since it started
 * @param missed events that the replicated state deleted before this node could archive them
 * @param failure why the database is not used at the moment
 */
public record ArchiveStatus(
        Duty duty, Position through, long lag, long written, long missed, Optional<Failure> failure) {

    /** Why the database is not used, and a sentence that says what to do. */
    public record Failure(Kind kind, String reason, String remedy) {

        /** What keeps the archive from writing. */
        public enum Kind {
            /** Its database fails. */
            DATABASE,
            /** It leaves the rest of the disk to the journal, and can still be read. */
            NO_SPACE
        }
    }

    /** Which node archives. */
    public enum Duty {
        /** This node. */
        OURS,
        /** The president, which is another node. */
        ANOTHERS
    }
}

package dev.synod.server.archive;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The free space that an archive in a file leaves to the journal beside it. Without it, the archive would fill the
 * disk, and the node could vote no more.
 *
 * @param bytes with less free space, the archive stops
 * @param free the free bytes on the disk now
 */
public record DiskReserve(long bytes, LongSupplier free) {

    /** For an archive that is not on the journal's disk. */
    public static final DiskReserve NONE = new DiskReserve(0, () -> 0);

    /**
     * Why the archive must not write now; empty if it may. To go on, it needs a quarter more than the reserve: else
     * each snapshot of the journal would stop and start it.
     */
    Optional<ArchiveStatus.Failure> shortage(boolean hasStopped) {
        long needed = hasStopped ? bytes + bytes / 4 : bytes;
        long now = free.getAsLong();
        if (now >= needed) {
            return Optional.empty();
        }
        return Optional.of(new ArchiveStatus.Failure(
                ArchiveStatus.Failure.Kind.NO_SPACE,
                "the journal's disk has " + (now >> 20) + " MiB free, and synod.archive.min-free-space is "
                        + (bytes >> 20) + " MiB",
                "Enlarge the disk, or free space on it. With " + Math.ceilDiv(bytes + bytes / 4, 1 << 20)
                        + " MiB free, the archive goes on by itself. Do not delete anything in the data directory."));
    }
}

package dev.synod.server.journal.file;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Slot;
import java.util.zip.CRC32C;

/**
 * Identifies one snapshot. The segment that starts with a snapshot contains its id, so that no other snapshot can take
 * its place, not even one of the same slot.
 *
 * @param number of the file; each new snapshot has a larger one
 * @param length of the content, in bytes
 * @param checksum of the content, CRC32C
 */
public record SnapshotId(long number, Slot through, int length, int checksum) {

    /** Size of an id in a header, in bytes. */
    public static final int SIZE = 2 * Long.BYTES + 2 * Integer.BYTES;

    static SnapshotId of(long number, Snapshot snapshot) {
        CRC32C crc = new CRC32C();
        crc.update(snapshot.bytes());
        return new SnapshotId(number, snapshot.through(), snapshot.bytes().length, (int) crc.getValue());
    }
}

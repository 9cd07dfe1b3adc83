package dev.synod.server.journal.file;

import dev.synod.server.journal.file.BatchFrame.SilentSectors;

/**
 * What recovery finds where a batch may start.
 *
 * <p><b>Incomplete or damaged?</b> A batch that a crash interrupted was never acknowledged, and is cut off. A batch
 * that was acknowledged and has changed since is damage: the node must not vote again. In both cases the checksum is
 * wrong. Recovery distinguishes them by what a crash can do:
 *
 * <ol>
 *   <li>A batch is written only after the previous one was synced, so only the journal's last batch can be
 *       incomplete. If a bad batch has a valid frame or a segment after it, it was durable and is damaged. Within an
 *       incomplete batch, the disk may have written later pages and not earlier ones, so other bytes after a hole
 *       prove nothing.
 *   <li>Every batch is written over durable zeros: a new segment is all zeros, and a cut-off tail is overwritten with
 *       zeros. A disk writes a sector completely or not at all (an assumption). So an incomplete batch has a sector
 *       that is all zeros and should not be. A batch without one was written completely and changed later. See {@link
 *       SilentSectors}.
 *   <li>A process killed during a write leaves any part of its beginning. Then the last byte of the frame or of the
 *       body is zero, and a complete one never ends with zero.
 *   <li>Files keep their length: a segment that is shorter than it was created is damaged.
 * </ol>
 *
 * <p>Recovery detects every change that has a valid frame after it. Elsewhere it detects every change that leaves the
 * last bytes not zero and no sector all zeros, so every flipped bit. It also detects missing, shortened and foreign
 * segments. It cannot detect that the disk has lost its last writes: if sectors that it confirmed read as zeros up to
 * the end, their batches look incomplete or unwritten, however many they are. Nor can it detect that the whole disk was
 * reset to an earlier copy: never start a node from an old copy of its disk.
 */
sealed interface ScanResult {

    /** A complete batch. */
    record Whole(BatchFrame frame) implements ScanResult {}

    /** No valid batch. */
    sealed interface End extends ScanResult {}

    /** The segment ends here, and another one follows. */
    record Closed() implements End {}

    /** Only zeros, here and after it. */
    record Untouched() implements End {}

    /** The rest of a batch that a crash may have interrupted. */
    record Torn() implements End {}

    /** Something that no crash can cause. */
    record Damaged(String what) implements End {}
}

package dev.synod.sharedlog;

import dev.synod.sharedlog.LogStore.Row;

/** This replica's digests after the last rows, to compare with those that the writers of later rows had. */
final class RecentDigests {

    /** A writer is rarely further behind. If it is, its next row is compared. */
    private static final int KEPT = 4_096;

    private final long[] digests = new long[KEPT];
    private long first;
    private long last;

    /** Forgets all digests, because the state was replaced. */
    void restart(long row, long digest) {
        first = row;
        add(row, digest);
    }

    void add(long row, long digest) {
        last = row;
        digests[Math.floorMod(row, KEPT)] = digest;
    }

    /** Whether the writer of this row had computed other outcomes. */
    boolean contradict(Row row) {
        return row.seen() >= first
                && row.seen() > last - KEPT
                && digests[Math.floorMod(row.seen(), KEPT)] != row.digest();
    }
}

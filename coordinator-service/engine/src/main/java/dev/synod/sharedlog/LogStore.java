package dev.synod.sharedlog;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One connection to the database that keeps the log. One thread uses it. No transaction stays open between two calls,
 * so a paused replica blocks nobody.
 *
 * <p>A new log has one row, {@link RowId#ORIGIN}, without entries. A log that was emptied gets that row again when
 * it is read from 0: for a replica, it has lost all its commits. Each method ends within a time limit of the store's,
 * and throws {@link LogStoreException} if it fails. The next call then connects again.
 *
 * <p>Spec: {@code SharedLog.tla}.
 */
public interface LogStore extends AutoCloseable {

    /**
     * Names a row.
     *
     * @param mark random. If a database loses commits, it gives their numbers to other rows
     */
    record RowId(long number, long mark) {

        public static final RowId ORIGIN = new RowId(0, 0);
    }

    /**
     * What a replica appends.
     *
     * @param seen the last row that the replica has applied
     * @param digest a checksum of the outcomes that it has computed through {@code seen}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record NewRow(long mark, RowId seen, long digest, byte[] entries) {}

    /**
     * A row of the log.
     *
     * @param at the database's time of the append, in microseconds since 1970
     * @param seen the number of {@link NewRow#seen}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(RowId id, long at, long seen, long digest, byte[] entries) {}

    /** The state after a row. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record StoredSnapshot(RowId through, byte[] state) {}

    /**
     * Returns the first {@code limit} committed rows whose number is {@code from} or higher, in their order. The
     * entries of row {@code from} itself are not used, and may be left empty.
     */
    List<Row> read(long from, int limit);

    /**
     * Appends a row with the next number and commits it, unless the log lacks the row {@code seen} with its mark. No
     * row becomes visible before one with a lower number, and no number is skipped. In both cases it then returns what
     * {@code read(row.seen().number(), limit)} returns, if possible within the same round trip.
     */
    List<Row> append(NewRow row, int limit);

    /** Returns the snapshot with the highest number. */
    Optional<StoredSnapshot> newestSnapshot();

    /** Stores a snapshot, unless there is one with its number, or the log lacks its row with that mark. */
    void store(StoredSnapshot snapshot);

    /**
     * Deletes the snapshots and the rows whose numbers are below that of the second newest snapshot, but no row that is
     * younger than {@code kept} by the database's clock.
     */
    void truncate(Duration kept);

    @Override
    void close();
}

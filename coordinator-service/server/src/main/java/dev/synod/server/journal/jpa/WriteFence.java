package dev.synod.server.journal.jpa;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.record.MalformedRecordException;
import dev.synod.server.journal.record.RecordCodec;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.data.domain.Limit;

/**
 * Lets only one process at a time write a node's journal. After a later process has taken over, every writing
 * transaction of this one fails and is rolled back.
 */
final class WriteFence {

    /** The most batches per query. */
    private static final int AT_ONCE = 64;

    /** With so many bytes of batches, a query takes no further one. While it is read, it needs three times as many. */
    private static final long PAGE_BYTES = 2 << 20;

    private static final UUID NONE = new UUID(0, 0);

    private final JournalDatabase database;
    private final Identity identity;
    private final NodeKey key;
    private final DiskId disk;
    private final long owner;

    /** Number of the newest batch. Used only by the thread that writes batches. */
    private long newest;

    private WriteFence(JournalDatabase database, Identity identity, NodeRow row) {
        this.database = database;
        this.identity = identity;
        this.key = NodeKey.of(identity);
        this.disk = new DiskId(row.disk());
        this.owner = row.owner() + 1;
        this.newest = row.batch();
    }

    /** Takes the node's journal from its previous owner. */
    static WriteFence take(JournalDatabase database, Identity identity) {
        var key = NodeKey.of(identity);
        return database.write(() -> {
            long disk = new SecureRandom().nextLong(); // counts only if the journal is new
            database.nodes().foundIfAbsent(key.cluster(), key.node(), RecordCodec.VERSION, disk);
            var row = database.nodes().lock(key.cluster(), key.node());
            if (row.format() > RecordCodec.VERSION) {
                throw new JournalRefusedException("the journal of " + row + " has format " + row.format()
                        + " of a newer version of Synod; this version reads up to " + RecordCodec.VERSION
                        + ". Start the newer version, or set synod.journal.url to another database");
            }
            database.nodes().supersede(key, RecordCodec.VERSION);
            return new WriteFence(database, identity, row);
        });
    }

    /** The identity of the journal. */
    DiskId disk() {
        return disk;
    }

    /** The snapshot that the journal starts with. */
    Optional<SnapshotRow> inUse() {
        return database.read(() -> database.batches()
                .snapshotInUse(key)
                .flatMap(id -> database.snapshots().findByIdAndKey(id, key)));
    }

    /** Reads the content of that snapshot. */
    Optional<Snapshot> snapshot() {
        return database.read(() -> {
            checkOwner();
            return database.batches().snapshotInUse(key).map(this::read);
        });
    }

    /** Passes all records since that snapshot to {@code memory}, oldest first. */
    void tell(Consumer<Persist> memory) {
        database.read(() -> {
            checkOwner();
            long number = database.batches().beginning(key).orElse(1L) - 1;
            var page = pageAfter(number);
            while (!page.isEmpty()) {
                for (var batch : page) {
                    check(batch, number);
                    tell(batch, memory);
                    number = batch.number();
                }
                database.forget();
                page = pageAfter(number);
            }
            if (number != newest) {
                throw damaged("batch " + newest + " should be the newest, but the newest stored one is " + number);
            }
            return number;
        });
    }

    private List<BatchRow> pageAfter(long number) {
        var sizes = database.batches().sizesBehind(key, number, AT_ONCE);
        int count = 0;
        for (long bytes = 0; count < sizes.size() && bytes < PAGE_BYTES; count++) {
            bytes += sizes.get(count);
        }
        return count == 0 ? List.of() : database.batches().behind(key, number, Limit.of(count));
    }

    /** Adds one batch for each element, all or none. False if the disk is full. */
    boolean add(List<RecordBytes> written) {
        return advance(written.size(), () -> insert(written, Optional.empty()));
    }

    /** Stores a snapshot under {@code id}. False if the disk is full. */
    boolean keep(UUID id, Snapshot snapshot) {
        return database.writeWhereThereIsRoom(() -> {
            database.snapshots().save(new SnapshotRow(id, key, snapshot));
            byte[] bytes = snapshot.bytes();
            for (int from = 0; from < bytes.length; from += SnapshotPartRow.LARGEST) {
                int to = Math.min(bytes.length, from + SnapshotPartRow.LARGEST);
                var part = new SnapshotPartKey(id, from / SnapshotPartRow.LARGEST);
                database.parts().save(new SnapshotPartRow(part, Arrays.copyOfRange(bytes, from, to)));
                database.forget();
            }
            holdFast();
        });
    }

    /** Deletes a stored snapshot that is not in use. */
    UUID drop(UUID id) {
        return database.write(() -> {
            holdFast();
            database.snapshots().delete(id, key);
            return id;
        });
    }

    /** Compacts the journal to the snapshot {@code id} and the records {@code memory}. False if the disk is full. */
    boolean compactTo(UUID id, List<RecordBytes> memory) {
        return advance(memory.size(), () -> {
            if (database.snapshots().findByIdAndKey(id, key).isEmpty()) {
                throw damaged("snapshot " + id + " was stored, but is missing");
            }
            insert(memory, Optional.of(id));
        });
    }

    /** Deletes what is older than the snapshot {@code id}, which the journal starts with. Any thread may call this. */
    boolean sweep(UUID id) {
        return database.writeWhereThereIsRoom(() -> {
            holdFast();
            database.batches().beginning(key).ifPresent(number -> database.batches().deleteBefore(key, number));
            database.snapshots().deleteOlder(id, key);
        });
    }

    /** Deletes what an earlier owner left: old batches, and snapshots that were never used. */
    boolean tidy() {
        return database.writeWhereThereIsRoom(() -> {
            holdFast();
            database.batches().beginning(key).ifPresent(number -> database.batches().deleteBefore(key, number));
            database.snapshots().deleteAllBut(database.batches().snapshotInUse(key).orElse(NONE), key);
        });
    }

    /** Inserts after the newest batch. The transaction has called {@link #advance} before. */
    private void insert(List<RecordBytes> written, Optional<UUID> over) {
        long number = newest;
        for (var batch : written) {
            var snapshot = number == newest ? over : Optional.<UUID>empty();
            number++;
            database.batches().save(new BatchRow(BatchKey.of(key, number), snapshot, batch));
        }
    }

    /** Writes {@code count} batches in one transaction, if this process still owns the journal. */
    private boolean advance(int count, Runnable work) {
        long to = newest + count;
        boolean done = database.writeWhereThereIsRoom(() -> {
            if (database.nodes().advance(key, owner, newest, to) != 1) {
                throw superseded();
            }
            work.run();
        });
        newest = done ? to : newest;
        return done;
    }

    private void holdFast() {
        if (database.nodes().holdFast(key.cluster(), key.node(), owner).isEmpty()) {
            throw superseded();
        }
    }

    /** Throws if another process has taken over. One query needs no isolation, which a read takes three trips for. */
    boolean confirm() {
        return database.write(() -> {
            checkOwner();
            return true;
        });
    }

    private void checkOwner() {
        if (database.nodes().of(key).filter(row -> row.owner() == owner).isEmpty()) {
            throw superseded();
        }
    }

    /** Explains why this process found no row to change. */
    private JournalFailedException superseded() {
        var row = database.nodes().of(key);
        if (row.isPresent() && row.get().owner() == owner) {
            return new JournalFailedException("the journal of " + row.get() + " ends with batch " + row.get().batch()
                    + ", but this process wrote it up to batch " + newest
                    + ". The database has lost or changed stored data");
        }
        return new JournalFailedException("the journal of node " + key.node() + " in cluster '" + key.cluster()
                + "' was taken over: "
                + row.map(now -> "opening " + now.owner() + " owns it now, and this process was opening " + owner)
                        .orElse("its rows were deleted")
                + ". Two processes must never vote as one node, so this one ends. Run one process per node");
    }

    private void check(BatchRow batch, long last) {
        if (batch.number() != last + 1) {
            throw damaged("batch " + batch.number() + " follows batch " + last + ", so others are missing");
        }
        if (!batch.isWhole()) {
            throw damaged("batch " + batch.number() + " has a wrong checksum");
        }
        // Also reads the snapshot: it is better to find damage before the node runs.
        batch.snapshot().ifPresent(this::read);
    }

    private void tell(BatchRow batch, Consumer<Persist> memory) {
        try {
            RecordBytes.tell(batch.bytes(), batch.records(), memory);
        } catch (MalformedRecordException malformed) {
            throw damaged("batch " + batch.number() + " contains " + malformed.getMessage());
        }
    }

    private Snapshot read(UUID id) {
        var row = database.snapshots()
                .findByIdAndKey(id, key)
                .orElseThrow(() -> damaged("snapshot " + id + " is missing"));
        if (row.length() < 0) {
            throw damaged("snapshot " + id + " has " + row.length() + " bytes");
        }
        var bytes = ByteBuffer.allocate(row.length());
        for (int part = 0; bytes.hasRemaining(); part++) {
            var read = database.parts().findById(new SnapshotPartKey(id, part)).map(SnapshotPartRow::bytes);
            if (read.isEmpty() || read.get().length == 0 || read.get().length > bytes.remaining()) {
                throw damaged("snapshot " + id + " lacks part " + part);
            }
            bytes.put(read.get());
            database.forget();
        }
        if (!row.isOver(bytes.array())) {
            throw damaged("snapshot " + id + " has a wrong checksum");
        }
        return new Snapshot(row.through(), bytes.array());
    }

    private DamagedJournalException damaged(String what) {
        return new DamagedJournalException(
                identity.node(), "the journal of node " + key.node() + " in cluster '" + key.cluster() + "'", what);
    }
}

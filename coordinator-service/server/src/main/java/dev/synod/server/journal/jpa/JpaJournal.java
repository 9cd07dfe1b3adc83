package dev.synod.server.journal.jpa;

import dev.synod.node.port.Journal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import dev.synod.server.database.SqlStates;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.record.RecordCodec;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A journal in a PostgreSQL database. A record is durable when the transaction that wrote it has succeeded.
 *
 * <p>A process that opens the journal takes it from the previous one, which can then write no more: see {@link
 * WriteFence}.
 *
 * <p>Throws {@link JournalRefusedException} if the database cannot hold a journal, and {@link DamagedJournalException}
 * if stored data is lost. Throws {@link JournalFailedException} if the database fails, if the outcome of a transaction
 * is unknown, or if another process has opened the journal. After a failure only {@link #close} works.
 */
public final class JpaJournal implements Journal {

    /** After this size, further records go into another row, so that no row becomes too large. */
    private static final int ROW = 8 << 20;

    /** Below PostgreSQL's limit for one value. */
    private static final int LARGEST = 512 << 20;

    private final DatabaseSettings settings;
    private final JournalDatabase database;
    private final WriteFence fence;

    /** Appended records that are not durable yet. Each element becomes one row. */
    private List<RecordBytes> unsynced = new ArrayList<>();

    /** Held while the stored snapshot or the one in use changes, so that none is deleted while it comes into use. */
    private final Lock choosing = new ReentrantLock();

    private Optional<Kept> kept = Optional.empty();
    private Optional<Kept> inUse = Optional.empty();

    /** Threads besides the loop hold the read lock while they use the database. Closing waits for them. */
    private final ReadWriteLock beside = new ReentrantReadWriteLock();

    private volatile State state = State.UNREAD;

    private JpaJournal(DatabaseSettings settings, JournalDatabase database, WriteFence fence) {
        this.settings = settings;
        this.database = database;
        this.fence = fence;
    }

    /** The state of the journal, which decides which calls are allowed. */
    private enum State {
        UNREAD,
        OPEN,
        FAILED,
        CLOSED
    }

    /** A snapshot in the database. */
    private record Kept(Slot through, UUID id) {}

    /** Whether the database has a journal of the node. Creates nothing. */
    public static boolean exists(DatabaseSettings settings, Identity identity) {
        return new DatabaseCheck(settings).hasJournal(NodeKey.of(identity));
    }

    /** Opens the journal of the node, or creates it if the database has none. */
    public static JpaJournal open(DatabaseSettings settings, Identity identity) {
        JournalDatabase database = doing(settings, "opened", () -> JournalDatabase.open(settings, identity));
        try {
            var fence = doing(settings, "opened", () -> {
                var taken = WriteFence.take(database, identity);
                new FailoverCheck(settings, NodeKey.of(identity), taken.disk()).pass();
                return taken;
            });
            return new JpaJournal(settings, database, fence);
        } catch (RuntimeException | Error failed) {
            database.close();
            throw failed;
        }
    }

    @Override
    public void checkOwnership() {
        requireOpen();
        var _ = changing("checked for its owner", fence::confirm);
    }

    @Override
    public DiskId disk() {
        return fence.disk();
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public Optional<Snapshot> snapshot() {
        beside.readLock().lock();
        try {
            if (state == State.CLOSED) {
                throw new IllegalStateException("the journal is closed");
            }
            return doing(settings, "read", fence::snapshot);
        } finally {
            beside.readLock().unlock();
        }
    }

    @Override
    public void replay(Consumer<Persist> memory) {
        if (state != State.UNREAD) {
            throw new IllegalStateException("the journal can be replayed only once, and only before it is closed");
        }
        changing("read", () -> {
            fence.tell(memory);
            fence.tidy();
            inUse = fence.inUse().map(row -> new Kept(row.through(), row.getId()));
            return true;
        });
        state = State.OPEN;
    }

    @Override
    public void append(Persist written) {
        requireOpen();
        long size = RecordCodec.sizeOf(written);
        if (size > LARGEST) {
            throw new IllegalArgumentException("a record has " + LARGEST + " bytes or less, not " + size);
        }
        if (unsynced.isEmpty() || unsynced.getLast().size() + size > ROW) {
            unsynced.add(new RecordBytes());
        }
        unsynced.getLast().add(written);
    }

    @Override
    public boolean sync() {
        requireOpen();
        if (unsynced.isEmpty()) {
            return true;
        }
        boolean done = changing("made durable", () -> fence.add(unsynced));
        if (done) {
            unsynced = new ArrayList<>();
        }
        return done;
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        beside.readLock().lock();
        try {
            requireOpen();
            return store(snapshot);
        } finally {
            beside.readLock().unlock();
        }
    }

    private boolean store(Snapshot snapshot) {
        var keeping = new Kept(snapshot.through(), UUID.randomUUID());
        if (!changing("given a snapshot", () -> fence.keep(keeping.id(), snapshot))) {
            return false;
        }
        choosing.lock();
        try {
            var replaced = kept.filter(before -> !Optional.of(before).equals(inUse));
            kept = Optional.of(keeping);
            replaced.ifPresent(before -> changing("rid of a snapshot", () -> fence.drop(before.id())));
        } finally {
            choosing.unlock();
        }
        return true;
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> memory) {
        requireOpen();
        if (!unsynced.isEmpty()) {
            throw new IllegalStateException("the journal has records that are not synced, so it cannot be compacted");
        }
        choosing.lock();
        try {
            var over = Stream.of(kept, inUse)
                    .flatMap(Optional::stream)
                    .filter(snapshot -> snapshot.through().equals(through))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no snapshot through slot " + through + " is stored"));
            memory.forEach(this::append);
            var written = unsynced.isEmpty() ? List.of(new RecordBytes()) : unsynced;
            unsynced = new ArrayList<>();
            boolean done = changing("compacted", () -> fence.compactTo(over.id(), written));
            if (done) {
                inUse = Optional.of(over);
                sweepBeside(over.id());
            }
            return done;
        } finally {
            choosing.unlock();
        }
    }

    /** Deletes old rows in another thread: ten thousand rows take longer than a heartbeat. */
    private void sweepBeside(UUID over) {
        Thread.ofVirtual().name("synod-journal-sweep").start(() -> {
            try {
                fence.sweep(over);
            } catch (RuntimeException failed) {
                // The rows that are left are ignored, and the next sweep deletes them. The loop notices worse failures
                // itself.
            }
        });
    }

    /** Closes the connections. Records that were appended and not synced are lost. */
    @Override
    public void close() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        beside.writeLock().lock();
        try {
            doing(settings, "closed", () -> {
                database.close();
                return true;
            });
        } finally {
            beside.writeLock().unlock();
        }
    }

    private void requireOpen() {
        switch (state) {
            case OPEN -> {
                // As expected.
            }
            case UNREAD -> throw new IllegalStateException("the journal was not replayed yet");
            case CLOSED -> throw new IllegalStateException("the journal is closed");
            case FAILED ->
                throw new JournalFailedException(
                        "the journal failed before, so its content is unknown. Restart the node");
        }
    }

    /**
     * Runs work that changes the journal. If it fails, the journal's content is unknown, and only {@link #close} works.
     */
    private <T> T changing(String done, Supplier<T> work) {
        try {
            return doing(settings, done, work);
        } catch (RuntimeException | Error failed) {
            state = state == State.CLOSED ? State.CLOSED : State.FAILED;
            throw failed;
        }
    }

    private static <T> T doing(DatabaseSettings settings, String done, Supplier<T> work) {
        try {
            return work.get();
        } catch (JournalFailedException | DamagedJournalException | JournalRefusedException told) {
            throw told;
        } catch (RuntimeException failed) {
            var message = "the journal cannot be " + done + ": " + SqlStates.reason(failed);
            if (SqlStates.isFromDatabase(failed)) {
                message += (message.endsWith(".") ? "" : ".") + " Check that the database at synod.journal.url="
                        + settings.shownUrl() + " runs, accepts writes and has free space. Then start the node again";
            }
            throw new JournalFailedException(message, failed);
        }
    }
}

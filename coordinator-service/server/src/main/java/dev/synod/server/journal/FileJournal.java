package dev.synod.server.journal;

import dev.synod.node.port.Journal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.file.BatchWriter;
import dev.synod.server.journal.file.JournalOptions;
import dev.synod.server.journal.storage.DiskStorage;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.journal.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * A journal in files: segments with records, and a snapshot. Its directory belongs to one node for good.
 *
 * <p>Throws {@link JournalRefusedException} if this node must not use the directory, {@link DamagedJournalException} if
 * stored data is lost, and {@link JournalFailedException} if the disk fails. After a failure only {@link #close} works.
 *
 * <p>Never interrupt a thread that uses the journal: the interrupt would close the open file.
 */
public final class FileJournal implements Journal {

    private final DataDirectory directory;
    private final ExecutorService syncThread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("synod-journal-sync").factory());
    private State state = new State.Unread();

    private FileJournal(DataDirectory directory) {
        this.directory = directory;
    }

    /** The state of the journal, which decides which calls are allowed. */
    private sealed interface State {

        record Unread() implements State {}

        record Writing(BatchWriter writer) implements State {}

        record Failed() implements State {

            private static final Failed FAILED = new Failed();
        }

        record Closed() implements State {}
    }

    /** Opens the node's directory, or initializes it if it is empty or does not exist. */
    public static FileJournal open(Path directory, Identity identity) {
        return open(directory, identity, JournalOptions.ofThisMachine());
    }

    static FileJournal open(Path directory, Identity identity, JournalOptions options) {
        return new FileJournal(DataDirectory.open(directory, identity, options));
    }

    /**
     * Initializes a new or empty directory with a snapshot and records, from which the node starts. If this is
     * interrupted, {@link #open} refuses the directory until this has been repeated.
     */
    public static void found(Path directory, Identity identity, Snapshot snapshot, List<Persist> memory) {
        found(directory, identity, JournalOptions.ofThisMachine(), new RestoredState(snapshot, memory));
    }

    static void found(Path directory, Identity identity, JournalOptions options, RestoredState restored) {
        DataDirectory.found(directory, identity, options, restored);
    }

    /**
     * Moves all files of a closed journal into a subdirectory {@code damaged-1}, or the next number, and returns it.
     * Then a node with a new id can use the directory. If this is interrupted, call it again.
     */
    public static Path setAside(Path directory) {
        return setAside(directory, new DiskStorage());
    }

    static Path setAside(Path directory, Storage storage) {
        DirectoryClaim claimed = new DirectoryClaim(directory, storage);
        return claimed.claimed(claim -> {
            Path aside = claimed.setAside();
            claim.close();
            return aside;
        });
    }

    /** Whether the files of an open journal were moved or deleted. Writes to them still succeed. It reads the disk. */
    public static boolean isMissing(Path directory) {
        return DataDirectory.lacksJournal(directory);
    }

    @Override
    public void replay(Consumer<Persist> memory) {
        if (!(state instanceof State.Unread)) {
            throw new IllegalStateException("the journal can be replayed only once, and only before it is closed");
        }
        state = State.Failed.FAILED;
        try {
            state = new State.Writing(directory.recover(memory));
        } catch (IOException failed) {
            throw new JournalFailedException("the journal cannot be read: " + failed, failed);
        }
    }

    @Override
    public void append(Persist written) {
        writing().writer().append(written);
    }

    @Override
    public boolean sync() {
        State.Writing writing = writing();
        // Only a successful sync resets this: after a failure, the content of the journal is unknown.
        state = State.Failed.FAILED;
        boolean synced;
        try {
            synced = writing.writer().sync();
        } catch (IOException failed) {
            throw new JournalFailedException("the journal cannot be made durable: " + failed, failed);
        }
        state = writing;
        return synced;
    }

    @Override
    public Optional<Executor> syncThread() {
        return Optional.of(syncThread);
    }

    @Override
    public DiskId disk() {
        return directory.disk();
    }

    @Override
    public Optional<Snapshot> snapshot() {
        try {
            return directory.snapshots().inUse();
        } catch (IOException failed) {
            throw new JournalFailedException("the snapshot cannot be read: " + failed, failed);
        }
    }

    @Override
    public void checkOwnership() {
        // Nothing to check: no other process can claim the directory while this one lives.
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        try {
            boolean kept = directory.snapshots().keep(snapshot);
            if (kept) {
                // Compaction needs a new segment. It is prepared here, since the thread that compacts must also write
                // votes.
                directory.segments().awaitSpare();
            }
            return kept;
        } catch (IOException failed) {
            throw new JournalFailedException("the snapshot cannot be stored: " + failed, failed);
        }
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> memory) {
        State.Writing writing = writing();
        if (!writing.writer().isSynced()) {
            throw new IllegalStateException("the journal has records that are not synced, so it cannot be compacted");
        }
        state = State.Failed.FAILED;
        boolean begun;
        try {
            begun = directory.snapshots().use(through, label -> writing.writer().compactTo(label, memory));
        } catch (IOException failed) {
            throw new JournalFailedException("the journal cannot be compacted: " + failed, failed);
        }
        state = writing;
        return begun;
    }

    /** Releases the directory. Records that were appended and not synced may be lost. */
    @Override
    public void close() {
        endSyncThread();
        if (state instanceof State.Closed) {
            return;
        }
        state = new State.Closed();
        try {
            directory.close();
        } catch (IOException failed) {
            throw new JournalFailedException("the journal cannot be closed: " + failed, failed);
        }
    }

    /** Waits for a running sync. {@link ExecutorService#close} would pass an interrupt on to it. */
    private void endSyncThread() {
        if (!syncThread.isShutdown()) {
            var last = CompletableFuture.runAsync(() -> {}, syncThread);
            syncThread.shutdown();
            last.join();
        }
    }

    private State.Writing writing() {
        return switch (state) {
            case State.Writing writing -> writing;
            case State.Unread unread -> throw new IllegalStateException("the journal was not replayed yet");
            case State.Closed closed -> throw new IllegalStateException("the journal is closed");
            case State.Failed failed ->
                throw new JournalFailedException(
                        "the journal failed before, so its content is unknown. Restart the node");
        };
    }
}

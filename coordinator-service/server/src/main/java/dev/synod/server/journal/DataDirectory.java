package dev.synod.server.journal;

import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.file.BatchWriter;
import dev.synod.server.journal.file.JournalFiles;
import dev.synod.server.journal.file.JournalFiles.Kind;
import dev.synod.server.journal.file.JournalOptions;
import dev.synod.server.journal.file.Recovery;
import dev.synod.server.journal.file.ReplayStart;
import dev.synod.server.journal.file.Segments;
import dev.synod.server.journal.file.SnapshotId;
import dev.synod.server.journal.file.SnapshotStore;
import dev.synod.server.journal.storage.BackgroundTasks;
import dev.synod.server.journal.storage.DiskFullException;
import dev.synod.server.journal.storage.DiskStorage;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.journal.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A node's directory {@code synod.node.data-dir}, claimed by this process. It holds {@code identity}, {@code in-use},
 * {@code journal/} and {@code snapshots/}. Once {@code identity} exists, it may hold other files too.
 */
final class DataDirectory implements Closeable {

    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";

    private final Closeable claim;
    private final DiskId disk;
    private final Segments segments;
    private final SnapshotStore snapshots;
    private final ReplayStart origin;

    private DataDirectory(
            Closeable claim, DiskId disk, Segments segments, SnapshotStore snapshots, ReplayStart origin) {
        this.claim = claim;
        this.disk = disk;
        this.segments = segments;
        this.snapshots = snapshots;
        this.origin = origin;
    }

    /**
     * Claims {@code path} for {@code identity}, and initializes it if it is new. Throws {@link JournalRefusedException}
     * if it cannot be used.
     */
    static DataDirectory open(Path path, Identity identity, JournalOptions options) {
        DirectoryClaim directory = new DirectoryClaim(path, options.storage());
        return directory.claimed(claim -> opened(directory, identity, options, claim));
    }

    /** Initializes a new or empty directory with a restored state. If a crash interrupts this, call it again. */
    static void found(Path path, Identity identity, JournalOptions options, RestoredState restored) {
        DirectoryClaim directory = new DirectoryClaim(path, options.storage());
        directory.<Boolean>claimed(claim -> {
            Optional<IdentityFile> found = directory.anyIdentityFile(identity);
            refuseFounded(path, found); // first, because no other id would help then
            found.ifPresent(interrupted -> directory.refuseOthers(identity, interrupted.identity()));
            IdentityFile identityFile = directory.write(newIdentityFile(identity, IdentityFile.Stage.RESTORING));
            inherit(path, identityFile, options, restored);
            directory.write(identityFile.at(IdentityFile.Stage.FOUNDED));
            claim.close();
            return true;
        });
    }

    /** See {@link FileJournal#isMissing}. */
    static boolean lacksJournal(Path path) {
        try {
            return new DiskStorage().names(path.resolve(JOURNAL)).isEmpty();
        } catch (IOException failed) {
            return failed instanceof NoSuchFileException; // the journal itself reports a disk that fails
        }
    }

    /** Replays the journal to {@code memory}. */
    BatchWriter recover(Consumer<Persist> memory) throws IOException {
        snapshots.check();
        BatchWriter writer = new Recovery(segments, origin, memory).recover();
        snapshots.open();
        return writer;
    }

    /** The identity of the directory, which it gets with its first files. */
    DiskId disk() {
        return disk;
    }

    SnapshotStore snapshots() {
        return snapshots;
    }

    Segments segments() {
        return segments;
    }

    @Override
    public void close() throws IOException {
        // Releases the claim last: nothing may work here when the next process claims the directory.
        try (claim;
                segments;
                snapshots) {
            // Closing the three resources is all.
        }
    }

    private static DataDirectory opened(
            DirectoryClaim directory, Identity identity, JournalOptions options, Closeable claim)
            throws IOException {
        Optional<IdentityFile> found = directory.identityFile(identity);
        IdentityFile identityFile =
                found.isPresent() ? found.get()
                        : directory.write(newIdentityFile(identity, IdentityFile.Stage.FOUNDING));
        Path path = directory.path();
        Segments segments = segments(path, identityFile, options);
        makeDirectories(path, options.storage());
        switch (identityFile.stage()) {
            case RESTORING ->
                throw new JournalRefusedException(
                        "synod.node.data-dir=" + path + " contains an incomplete restored snapshot, because the"
                        + " restore was interrupted. Run the restore again, or set"
                        + " synod.node.data-dir to an empty or a new directory");
            case FOUNDING -> {
                segments.found();
                directory.write(identityFile.at(IdentityFile.Stage.FOUNDED));
            }
            case FOUNDED -> {} // nothing is left to do
        }
        ReplayStart origin = segments.origin();
        for (Kind kind : Kind.values()) {
            files(path, identityFile, kind).requireWritable(options.storage());
        }
        SnapshotStore snapshots = snapshots(path, identityFile, options, origin.over());
        return new DataDirectory(claim, new DiskId(identityFile.birth()), segments, snapshots, origin);
    }

    private static void refuseFounded(Path path, Optional<IdentityFile> identityFile) {
        if (identityFile.isPresent() && identityFile.get().stage() == IdentityFile.Stage.FOUNDED) {
            throw new JournalRefusedException("synod.node.data-dir=" + path + " already belongs to node "
                    + identityFile.get().identity().node() + ". Set synod.node.data-dir to an empty or a new"
                    + " directory");
        }
    }

    private static void inherit(Path path, IdentityFile identityFile, JournalOptions options, RestoredState restored)
            throws IOException {
        makeDirectories(path, options.storage());
        SnapshotStore snapshots = snapshots(path, identityFile, options, Optional.empty());
        try (Segments segments = segments(path, identityFile, options)) {
            segments.clear();
            snapshots.open();
            Slot through = restored.snapshot().through();
            boolean hasRoom = snapshots.keep(restored.snapshot())
                    && snapshots.use(through, label -> segments.found(label, restored.memory()));
            if (!hasRoom) {
                throw new DiskFullException("no space left for the restored state");
            }
        }
    }

    private static void makeDirectories(Path path, Storage storage) throws IOException {
        storage.makeDirectory(path.resolve(JOURNAL));
        storage.makeDirectory(path.resolve(SNAPSHOTS));
    }

    private static IdentityFile newIdentityFile(Identity identity, IdentityFile.Stage stage) {
        return IdentityFile.of(identity, new SecureRandom().nextLong(), stage);
    }

    private static Segments segments(Path path, IdentityFile identityFile, JournalOptions options) {
        return new Segments(files(path, identityFile, Kind.SEGMENT), options);
    }

    private static SnapshotStore snapshots(
            Path path, IdentityFile identityFile, JournalOptions options, Optional<SnapshotId> inUse) {
        var files = files(path, identityFile, Kind.SNAPSHOT);
        return new SnapshotStore(files, options.storage(), new BackgroundTasks(options.background()), inUse);
    }

    private static JournalFiles files(Path path, IdentityFile identityFile, Kind kind) {
        var directory = path.resolve(kind == Kind.SEGMENT ? JOURNAL : SNAPSHOTS);
        return new JournalFiles(kind, identityFile.identity().node(), identityFile.birth(), directory);
    }
}

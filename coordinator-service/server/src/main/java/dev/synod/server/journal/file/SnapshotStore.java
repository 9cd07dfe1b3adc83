package dev.synod.server.journal.file;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.storage.BackgroundTasks;
import dev.synod.server.journal.storage.DiskFullException;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.journal.storage.Storage;
import dev.synod.server.journal.storage.Storage.StoredFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The directory of snapshots. It has the snapshot in use, which the journal's oldest segment names, and at most one
 * newer one. A restart deletes the newer one if no segment names it.
 *
 * <p>A snapshot is written to the file {@code beside} and synced; only then it gets its name. So an incomplete snapshot
 * that a segment names was damaged later.
 *
 * <p>Any thread may read. Only one thread at a time can store a snapshot or start to use one.
 */
public final class SnapshotStore implements AutoCloseable {

    /** Bytes per read or write: the JDK copies a heap buffer into off-heap memory of the same size. */
    private static final int PART = IncrementalSync.PART;

    private final JournalFiles shelf;
    private final Storage storage;
    private final BackgroundTasks background;
    private volatile Optional<SnapshotId> inUse;
    private Optional<SnapshotId> kept = Optional.empty();
    private long lastNumber;
    private volatile State state = State.UNREAD;

    private enum State {
        UNREAD,
        OPEN,
        CLOSED
    }

    /** Makes a snapshot the one in use. Returns true when that is durable, false if nothing has changed. */
    @FunctionalInterface
    public interface Beginning {

        boolean over(SnapshotId label) throws IOException;
    }

    /** The directory must exist, and nothing else may write to it. */
    public SnapshotStore(JournalFiles shelf, Storage storage, BackgroundTasks background, Optional<SnapshotId> inUse) {
        this.shelf = shelf;
        this.storage = storage;
        this.background = background;
        this.inUse = inUse;
    }

    /** Throws if the snapshot in use is missing or damaged. */
    public void check() throws IOException {
        if (inUse.isPresent()) {
            SnapshotId label = inUse.get();
            try {
                read(label, part -> {});
            } catch (NoSuchFileException missing) {
                refuseMissing(label);
            }
        }
    }

    /** Deletes all snapshots except the one in use. From now on new ones can be stored. */
    public synchronized void open() throws IOException {
        lastNumber = inUse.map(SnapshotId::number).orElse(0L);
        boolean deleted = false;
        for (String name : storage.names(shelf.directory())) {
            Path path = shelf.directory().resolve(name);
            Optional<Long> number = shelf.number(name);
            lastNumber = Math.max(lastNumber, number.orElse(0L));
            boolean unnamed = number.isPresent() && !number.equals(inUse.map(SnapshotId::number));
            if (unnamed || path.equals(shelf.unfinished())) {
                storage.deleteIfExists(path);
                deleted = true;
            }
        }
        if (deleted) {
            storage.forceDirectory(shelf.directory());
        }
        state = State.OPEN;
    }

    /** Reads the complete snapshot in use. */
    public Optional<Snapshot> inUse() throws IOException {
        while (true) {
            if (state == State.CLOSED) {
                throw new IllegalStateException("the journal is closed");
            }
            Optional<SnapshotId> label = inUse;
            if (label.isEmpty()) {
                return Optional.empty();
            }
            Optional<Snapshot> read = readUnlessReplaced(label.get());
            if (read.isPresent()) {
                return read;
            }
        }
    }

    /** Stores a snapshot. False if the disk is full; then nothing has changed. */
    public synchronized boolean keep(Snapshot snapshot) throws IOException {
        must();
        SnapshotId label = SnapshotId.of(lastNumber + 1, snapshot);
        try {
            write(label, snapshot.bytes());
        } catch (DiskFullException full) {
            storage.deleteIfExists(shelf.unfinished());
            storage.deleteIfExists(shelf.path(label.number()));
            return false;
        }
        lastNumber = label.number();
        Optional<SnapshotId> before = kept;
        kept = Optional.of(label);
        delete(before);
        return true;
    }

    /** Starts to use the stored snapshot of that slot, and deletes the previous one. */
    public synchronized boolean use(Slot through, Beginning beginning) throws IOException {
        must();
        SnapshotId label = kept.filter(each -> each.through().equals(through))
                .orElseThrow(() -> new IllegalStateException("no snapshot through slot " + through + " is stored"));
        if (!beginning.over(label)) {
            return false;
        }
        Optional<SnapshotId> before = inUse;
        inUse = kept;
        kept = Optional.empty();
        background.run(() -> delete(before));
        return true;
    }

    /** Returns when no snapshot is being written or deleted any more. */
    @Override
    public synchronized void close() {
        state = State.CLOSED;
        background.close();
    }

    private void must() {
        switch (state) {
            case OPEN -> {
                // As expected.
            }
            case UNREAD -> throw new IllegalStateException("the journal was not replayed yet");
            case CLOSED -> throw new IllegalStateException("the journal is closed");
        }
    }

    /** Not synced: a file that reappears after a crash is deleted again. */
    private void delete(Optional<SnapshotId> old) throws IOException {
        if (old.isPresent()) {
            storage.deleteIfExists(shelf.path(old.get().number()));
        }
    }

    private void write(SnapshotId label, byte[] content) throws IOException {
        storage.deleteIfExists(shelf.unfinished());
        storage.requireSpace(shelf.directory(), (long) SnapshotHeader.SIZE + content.length);
        try (StoredFile file = storage.create(shelf.unfinished())) {
            file.writeAll(new SnapshotHeader(shelf, label).toBytes(), 0);
            var parts = new IncrementalSync(file, System::nanoTime);
            for (int at = 0; at < content.length; at += PART) {
                int count = Math.min(PART, content.length - at);
                file.writeAll(ByteBuffer.wrap(content, at, count), (long) SnapshotHeader.SIZE + at);
                parts.wrote(count);
            }
            file.force();
        }
        storage.rename(shelf.unfinished(), shelf.path(label.number()));
        storage.forceDirectory(shelf.directory());
    }

    /** Empty if another thread has started to use a later snapshot and deleted this one. */
    private Optional<Snapshot> readUnlessReplaced(SnapshotId label) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(label.length());
        try {
            read(label, content::put);
            return Optional.of(new Snapshot(label.through(), content.array()));
        } catch (NoSuchFileException missing) {
            refuseMissing(label);
            return Optional.empty();
        }
    }

    private void refuseMissing(SnapshotId label) {
        if (inUse.equals(Optional.of(label))) {
            throw shelf.damaged(label.number(), "the snapshot that the journal starts with is missing");
        }
    }

    private void read(SnapshotId label, Consumer<ByteBuffer> reader) throws IOException {
        try (StoredFile file = storage.open(shelf.path(label.number()))) {
            ByteBuffer header = ByteBuffer.allocate(SnapshotHeader.SIZE);
            file.readAll(header, 0);
            new SnapshotHeader(shelf, label).check(header.flip());
            long size = SnapshotHeader.SIZE + (long) label.length();
            if (file.size() != size) {
                throw shelf.damaged(label.number(), "it has " + file.size() + " bytes, not " + size);
            }
            CRC32C crc = new CRC32C();
            ByteBuffer part = ByteBuffer.allocate(Math.min(PART, label.length()));
            for (int at = 0; at < label.length(); at += PART) {
                part.clear().limit(Math.min(PART, label.length() - at));
                file.readAll(part, (long) SnapshotHeader.SIZE + at);
                crc.update(part.flip());
                reader.accept(part.rewind());
            }
            if ((int) crc.getValue() != label.checksum()) {
                throw shelf.damaged(label.number(), "the snapshot was changed after it was written");
            }
        }
    }

    /**
     * The first {@link #SIZE} bytes of a snapshot file. Only the content follows.
     *
     * <pre>
     * mark (8)  version (4)  node (4)  birth (8)  number (8)  slot (8)  length (4)  content's checksum (4)
     * zeros (12)  header's checksum (4)
     * </pre>
     */
    record SnapshotHeader(JournalFiles shelf, SnapshotId label) {

        /** Version of the file's layout. The content has its own version. */
        static final int VERSION = 1;

        static final int SIZE = 64;

        private static final long MARK = 0x53594E4F44534E50L; // SYNODSNP
        private static final int CHECKSUM_AT = SIZE - Integer.BYTES;

        ByteBuffer toBytes() {
            ByteBuffer block = ByteBuffer.allocate(SIZE)
                    .putLong(MARK)
                    .putInt(VERSION)
                    .putInt(shelf.node().number())
                    .putLong(shelf.birth())
                    .putLong(label.number())
                    .putLong(label.through().number())
                    .putInt(label.length())
                    .putInt(label.checksum())
                    .clear();
            return block.putInt(CHECKSUM_AT, checksum(block));
        }

        /** Throws unless {@code block} is equal to this header. */
        void check(ByteBuffer block) {
            if (block.getInt(CHECKSUM_AT) != checksum(block) || block.getLong(0) != MARK) {
                throw shelf.damaged(label.number(), "the snapshot's header has a wrong checksum");
            }
            int version = block.getInt(8);
            if (version > VERSION) {
                throw new JournalRefusedException(
                        shelf.path(label.number()) + " has format " + version + " of a newer version of Synod; this"
                                + " version reads up to " + VERSION + ". Start the newer version, or set"
                                + " synod.node.data-dir to another directory");
            }
            if (!block.equals(toBytes())) {
                throw shelf.damaged(label.number(), "it is not the snapshot that the journal starts with");
            }
        }

        private static int checksum(ByteBuffer block) {
            CRC32C crc = new CRC32C();
            crc.update(block.duplicate().clear().limit(CHECKSUM_AT));
            return (int) crc.getValue();
        }
    }
}

package dev.synod.server.journal.file;

import dev.synod.paxos.Effect.Persist;
import dev.synod.server.journal.file.BatchWriter.BatchBodyWriter;
import dev.synod.server.journal.record.RecordCodec;
import dev.synod.server.journal.storage.BackgroundTasks;
import dev.synod.server.journal.storage.DiskFullException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.Storage;
import dev.synod.server.journal.storage.Storage.StoredFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of segments, {@code 0000000000000001.segment} and so on.
 *
 * <p>A segment is created as the file {@code spare}: first zeros, then the header, both synced. Only then it gets its
 * name. So a named segment without a valid header was damaged later. The same holds for the first batch of a segment
 * that starts with a snapshot.
 *
 * <p>The zeros are really written; otherwise every sync would also have to update the file's block map. A background
 * thread writes them in advance. The test class JournalMeasurement measures what that saves.
 */
public final class Segments implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Segments.class);

    /** ext4 keeps a larger write in one piece of memory, and looks at all of it for each later write. */
    private static final int ZEROS = 16 << 10;

    private final JournalFiles home;
    private final JournalOptions options;
    private final Storage storage;
    private final BackgroundTasks background;
    private final List<StoredFile> open = new ArrayList<>();

    /** Used by the thread that writes and by the one that stores snapshots, so guarded by this object. */
    private Optional<FutureTask<Optional<StoredFile>>> spare = Optional.empty();

    /** While this is true, the thread that writes votes waits for a segment. */
    private volatile boolean isCreating;

    private boolean closed;

    /**
     * True from a failure to create a segment until one is created. The background task sets it while the thread that
     * writes may wait for that task with this object's lock.
     */
    private final AtomicBoolean told = new AtomicBoolean();

    /** Writes what a segment contains before it gets its name. */
    @FunctionalInterface
    interface Content {

        void write(Segment segment) throws IOException;
    }

    /** The directory must exist, and nothing else may write to it. */
    public Segments(JournalFiles home, JournalOptions options) {
        this.home = home;
        this.options = options;
        this.storage = options.storage();
        this.background = new BackgroundTasks(options.background());
    }

    /** Creates the first segment of a new journal, also if an earlier attempt was interrupted. */
    public void found() throws IOException {
        Optional<Segment> first = create(ReplayStart.FIRST, 0, empty -> {});
        release(first.orElseThrow(() -> new DiskFullException("no space left for the first segment")));
    }

    /** Creates the first segment of a journal that starts with a snapshot and records. False if the disk is full. */
    public boolean found(SnapshotId over, List<Persist> memory) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(options.sizing().buffer());
        Optional<Segment> first = begin(new ReplayStart(1, 1, Optional.of(over)), memory, buffer);
        if (first.isPresent()) {
            release(first.get());
        }
        return first.isPresent();
    }

    /** Deletes all segments, left by an interrupted restore. */
    public void clear() throws IOException {
        deleteBefore(new ReplayStart(Long.MAX_VALUE, 1, Optional.empty()));
    }

    /** Where replay of the journal starts. */
    public ReplayStart origin() throws IOException {
        for (long number : numbers().reversed()) {
            Segment segment = open(number);
            release(segment);
            SegmentHeader header = segment.header();
            if (header.over().isPresent()) {
                return new ReplayStart(number, header.firstBatch(), header.over());
            }
        }
        return ReplayStart.FIRST;
    }

    JournalFiles home() {
        return home;
    }

    JournalSizes sizing() {
        return options.sizing();
    }

    /** The numbers of all existing segments, ascending. */
    List<Long> numbers() throws IOException {
        return storage.names(home.directory()).stream()
                .flatMap(name -> home.number(name).stream())
                .sorted()
                .toList();
    }

    /** Opens a segment, and checks its header and length. */
    Segment open(long number) throws IOException {
        StoredFile file = opened(storage.open(home.path(number)));
        ByteBuffer block = ByteBuffer.allocate(SegmentHeader.SIZE);
        file.readAll(block, 0);
        SegmentHeader header = SegmentHeader.read(block, home, number);
        if (file.size() < header.capacity()) {
            throw home.damaged(number, "it has " + file.size() + " bytes of " + header.capacity());
        }
        return new Segment(header, home.path(number), file);
    }

    /** Creates a segment with the first batch {@code memory}. Empty if the disk is full; then nothing has changed. */
    Optional<Segment> begin(ReplayStart origin, List<Persist> memory, ByteBuffer buffer) throws IOException {
        long needed = SegmentHeader.SIZE + BatchBodyWriter.extent(RecordCodec.sizeOf(memory)) + BatchFrame.SIZE;
        return create(origin, needed, segment -> {
            new BatchBodyWriter(buffer, segment, SegmentHeader.SIZE).write(origin.firstBatch(), memory);
        });
    }

    /**
     * Creates a segment of at least {@code needed} bytes. Header, content and name are durable when this returns. Empty
     * if the disk is full; then nothing has changed.
     */
    Optional<Segment> create(ReplayStart place, long needed, Content content) throws IOException {
        int capacity = Math.toIntExact(Math.max(needed, options.sizing().segment()));
        Optional<Segment> made = Optional.empty();
        try {
            StoredFile file = opened(takeSpare(capacity));
            made = Optional.of(new Segment(SegmentHeader.of(home, place, capacity), home.path(place.segment()), file));
            fill(made.get(), content);
        } catch (DiskFullException full) {
            tellOnce(full);
            if (made.isPresent()) {
                release(made.get());
            }
            storage.deleteIfExists(home.unfinished());
            return Optional.empty();
        } finally {
            created();
        }
        storage.forceDirectory(home.directory());
        tellRoom();
        return made;
    }

    private void fill(Segment segment, Content content) throws IOException {
        segment.file().writeAll(segment.header().toBytes(), 0);
        content.write(segment);
        segment.file().force();
        storage.rename(home.unfinished(), segment.path());
    }

    /** Like {@link #deleteBefore}, but in the background. */
    void discardBefore(ReplayStart origin) {
        background.run(() -> deleteBefore(origin));
    }

    /**
     * Deletes the segments before {@code origin}, oldest first. This is not synced: segments that reappear after a
     * crash are ignored and deleted again.
     */
    void deleteBefore(ReplayStart origin) throws IOException {
        for (long number : numbers()) {
            if (number < origin.segment()) {
                storage.deleteIfExists(home.path(number));
            }
        }
    }

    /** Closes a segment that is no longer needed. */
    void release(Segment segment) throws IOException {
        segment.file().close();
        open.remove(segment.file());
    }

    /** Starts to write the zeros of the next segment, unless that has begun. Any thread may call this. */
    synchronized void prepareSpare() {
        if (spare.isEmpty() && !closed && !isCreating) {
            FutureTask<Optional<StoredFile>> task = new FutureTask<>(this::zerosIfThereIsRoom);
            spare = Optional.of(task);
            options.background().execute(task);
        }
    }

    /** Returns when the next segment's zeros are written or the disk has no room for them. Any thread may call this. */
    public void awaitSpare() {
        prepareSpare();
        Optional<FutureTask<Optional<StoredFile>>> asked;
        synchronized (this) {
            asked = spare;
        }
        asked.ifPresent(Segments::resultOf);
    }

    void forceDirectory() throws IOException {
        storage.forceDirectory(home.directory());
    }

    /** Returns when no background task uses the directory any more. */
    @Override
    public void close() throws IOException {
        synchronized (this) {
            closed = true;
        }
        background.close();
        prepared().ifPresent(this::opened);
        for (StoredFile file : open) {
            file.close();
        }
        open.clear();
    }

    private StoredFile opened(StoredFile file) {
        open.add(file);
        return file;
    }

    private StoredFile takeSpare(int size) throws IOException {
        Optional<StoredFile> prepared = prepared();
        if (prepared.isEmpty()) {
            return zeros(size);
        }
        StoredFile file = prepared.get();
        if (size > options.sizing().segment()) {
            stretch(file, options.sizing().segment(), size);
        }
        return file;
    }

    private synchronized void created() {
        isCreating = false;
    }

    /**
     * Waits for the spare segment. Empty if none was requested or it could not be created. No other is begun before
     * {@link #created}, because it would take this one's name.
     */
    private synchronized Optional<StoredFile> prepared() {
        isCreating = true;
        Optional<StoredFile> prepared = spare.flatMap(Segments::resultOf);
        spare = Optional.empty();
        return prepared;
    }

    private static <T> T resultOf(FutureTask<T> task) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException waitAllTheSame) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException failed) {
            throw new JournalFailedException("the next segment cannot be prepared", failed);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A failure here is not final: the segment is created again when it is needed. */
    private Optional<StoredFile> zerosIfThereIsRoom() {
        try {
            return Optional.of(zeros(options.sizing().segment()));
        } catch (IOException failed) {
            tellOnce(failed);
            return Optional.empty();
        }
    }

    /** Logs a failure once, since a full disk is tried again many times per second. */
    private void tellOnce(IOException failed) {
        if (!told.getAndSet(true)) {
            String why = String.valueOf(failed);
            LOG.warn("node={} journal={} cannot make the next segment: {}", home.node(), home.directory(), why);
        }
    }

    private void tellRoom() {
        if (told.getAndSet(false)) {
            LOG.info("node={} journal={} could make the next segment", home.node(), home.directory());
        }
    }

    private StoredFile zeros(int size) throws IOException {
        storage.deleteIfExists(home.unfinished());
        StoredFile file = storage.create(home.unfinished());
        stretch(file, 0, size);
        return file;
    }

    private void stretch(StoredFile file, int from, int to) throws IOException {
        try {
            storage.requireSpace(home.directory(), to - from);
            fill(file, from, to);
        } catch (IOException failed) {
            // An incomplete spare segment is useless, and may be what fills the disk.
            file.close();
            storage.deleteIfExists(home.unfinished());
            throw failed;
        }
    }

    private void fill(StoredFile file, int from, int to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(Math.min(ZEROS, to - from));
        var parts = new IncrementalSync(file, System::nanoTime);
        for (int written = from; written < to; written += zeros.limit()) {
            zeros.clear().limit(Math.min(zeros.capacity(), to - written));
            file.writeAll(zeros, written);
            if (!isCreating) {
                parts.wrote(zeros.limit());
            }
        }
        // The sync with the header would include this, but the thread that does it must also write votes.
        file.force();
    }
}

package dev.synod.server.journal.file;

import dev.synod.paxos.Effect.Persist;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the journal at a start: replays its records, cuts off an incomplete last batch, deletes old segments, and
 * opens the journal for writing.
 *
 * <p>When this returns, all replayed records are durable, even if the previous process left them only in the page
 * cache.
 */
public final class Recovery {

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private static final int PART = 16 << 10;

    private final Segments segments;
    private final ReplayStart origin;
    private final Consumer<Persist> memory;

    public Recovery(Segments segments, ReplayStart origin, Consumer<Persist> memory) {
        this.segments = segments;
        this.origin = origin;
        this.memory = memory;
    }

    /**
     * Where reading of a segment stopped, and why.
     *
     * @param batch the number of the batch that would come next
     * @param lastBatch offset of the previous batch
     */
    private record Stop(long offset, long batch, ScanResult.End why, long lastBatch) {}

    /** Replays the journal, and returns the writer that continues it. */
    public BatchWriter recover() throws IOException {
        long last = lastNumber();
        long batch = origin.firstBatch();
        for (long number = origin.segment(); number < last; number++) {
            batch = readClosed(number, batch, last) + 1;
        }
        BatchWriter end = readLast(last, batch);
        // The segment that starts the journal is durable now, so the older ones can go.
        segments.deleteBefore(origin);
        return end;
    }

    private long lastNumber() throws IOException {
        List<Long> found = segments.numbers();
        long first = origin.segment();
        long last = found.isEmpty() ? first : found.getLast();
        LongStream.rangeClosed(first, last).filter(number -> !found.contains(number)).findFirst().ifPresent(missing -> {
            throw segments.home().damaged(missing, "the segment is missing");
        });
        return last;
    }

    /** Reads a segment that is not the last one. Returns the number of its closing frame. */
    private long readClosed(long number, long firstBatch, long last) throws IOException {
        Segment segment = segments.open(number);
        SegmentReader reader = new SegmentReader(segment);
        Stop stop = read(segment, reader, firstBatch);
        switch (stop.why()) {
            case ScanResult.Closed closed -> {
                // As expected.
            }
            case ScanResult.Damaged(String what) -> throw segment.damaged(stop.offset(), what);
            case ScanResult.Untouched untouched -> closeLate(segment, reader, stop, last);
            case ScanResult.Torn torn -> closeLate(segment, reader, stop, last);
        }
        segments.release(segment);
        return stop.batch();
    }

    /** Closes a segment if a crash came after the next one was created and before this one was closed. */
    private void closeLate(Segment segment, SegmentReader reader, Stop stop, long last) throws IOException {
        long behind = stop.offset() + BatchFrame.SIZE;
        boolean nextIsNew = segment.header().number() + 1 == last && isNew(last);
        if (!nextIsNew || reader.silentFrom(behind) > behind) {
            throw segment.damaged(stop.offset(), "the segment ends here, but a later one has batches");
        }
        segment.write(BatchFrame.closing(stop.batch()), stop.offset());
        segment.file().force();
    }

    private boolean isNew(long number) throws IOException {
        Segment segment = segments.open(number);
        boolean silent = new SegmentReader(segment).silentFrom(SegmentHeader.SIZE) == SegmentHeader.SIZE;
        segments.release(segment);
        return silent;
    }

    private BatchWriter readLast(long number, long firstBatch) throws IOException {
        Segment segment = segments.open(number);
        SegmentReader reader = new SegmentReader(segment);
        Stop stop = read(segment, reader, firstBatch);
        switch (stop.why()) {
            case ScanResult.Closed closed -> throw segments.home().damaged(number + 1, "the segment is missing");
            case ScanResult.Damaged(String what) -> throw segment.damaged(stop.offset(), what);
            case ScanResult.Untouched untouched -> {
                // Nothing to cut off.
            }
            case ScanResult.Torn torn -> cut(segment, reader, stop.offset());
        }
        makeDurable(segment, stop);
        return new BatchWriter(segments, segment, stop.offset(), stop.batch());
    }

    private Stop read(Segment segment, SegmentReader reader, long firstBatch) throws IOException {
        if (segment.header().firstBatch() != firstBatch) {
            throw segment.damaged(0, "it begins with batch " + segment.header().firstBatch() + " instead of batch "
                    + firstBatch);
        }
        long offset = SegmentHeader.SIZE;
        long lastBatch = offset;
        long batch = firstBatch;
        while (true) {
            switch (reader.at(offset, batch)) {
                case ScanResult.End why -> {
                    if (offset == SegmentHeader.SIZE && segment.header().over().isPresent()) {
                        throw segment.damaged(offset, "the journal starts here, and its first batch is not "
                                + "complete; it was before the"
                                + " segment got its name");
                    }
                    return new Stop(offset, batch, why, lastBatch);
                }
                case ScanResult.Whole(BatchFrame frame) -> {
                    reader.tell(frame, offset, memory);
                    lastBatch = offset;
                    offset += frame.extent();
                    batch++;
                }
            }
        }
    }

    /**
     * Overwrites the rest of an incomplete batch with zeros, since recovery relies on zeros after the last batch.
     *
     * <p>It first clears only the last byte of the frame. Otherwise a process that is killed halfway could leave a
     * frame with a valid end and a wrong beginning, which counts as damage.
     */
    private void cut(Segment segment, SegmentReader reader, long offset) throws IOException {
        long end = reader.silentFrom(offset);
        LOG.info("node={} segment={} offset={} cut={}: removed an incomplete last batch",
                segment.header().node(), segment.path(), offset, end - offset);
        ByteBuffer zeros = ByteBuffer.allocate(PART);
        segment.file().writeAll(zeros.limit(1), offset + BatchFrame.SIZE - 1);
        for (long at = offset; at < end; at += PART) {
            zeros.clear().limit((int) Math.min(PART, end - at));
            segment.file().writeAll(zeros, at);
        }
        segment.file().truncate(Math.max(offset, segment.header().capacity()));
    }

    /**
     * Writes the last batch again, unchanged, and syncs it. The previous process may have ended before its sync, or
     * after a failed one. Then the operating system may treat the pages as clean, and a sync alone would write nothing.
     */
    private void makeDurable(Segment segment, Stop stop) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(PART);
        for (long at = stop.lastBatch(); at < stop.offset(); at += PART) {
            part.clear().limit((int) Math.min(PART, stop.offset() - at));
            segment.file().readAll(part, at);
            segment.file().writeAll(part.flip(), at);
        }
        segment.file().force();
        segments.forceDirectory();
    }
}

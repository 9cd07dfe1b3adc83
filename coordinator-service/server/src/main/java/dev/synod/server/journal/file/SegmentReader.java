package dev.synod.server.journal.file;

import dev.synod.paxos.Effect.Persist;
import dev.synod.server.journal.file.BatchFrame.SilentSectors;
import dev.synod.server.journal.record.MalformedRecordException;
import dev.synod.server.journal.record.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Reads a segment after a crash. {@link ScanResult} explains how it judges what it finds. */
final class SegmentReader {

    /** A multiple of {@link BatchFrame#SIZE}, so that no frame crosses the border of two reads. */
    private static final int READING = 16 << 10;

    private final Segment segment;
    private final long size;
    private final ByteBuffer reading = ByteBuffer.allocate(READING);

    SegmentReader(Segment segment) throws IOException {
        this.segment = segment;
        this.size = segment.file().size();
    }

    /** Judges what is at {@code offset}, where batch {@code batch} or a closing frame with that number may be. */
    ScanResult at(long offset, long batch) throws IOException {
        read(offset, BatchFrame.SIZE);
        Optional<BatchFrame> found = BatchFrame.read(reading, 0, segment.place(offset));
        if (found.isEmpty()) {
            return withoutFrame(offset);
        }
        BatchFrame frame = found.get();
        if (frame.batch() != batch) {
            return new ScanResult.Damaged("batch " + frame.batch() + " is in the place of batch " + batch);
        }
        return frame.isClosing() ? new ScanResult.Closed() : withFrame(frame, offset);
    }

    /** Passes the records of a complete batch to {@code memory}. */
    void tell(BatchFrame frame, long offset, Consumer<Persist> memory) throws IOException {
        BatchBodyReader body = new BatchBodyReader(segment.file(), offset + BatchFrame.SIZE, frame.length());
        for (int number = 0; number < frame.records(); number++) {
            try {
                memory.accept(RecordCodec.read(body));
            } catch (MalformedRecordException unreadable) {
                throw segment.damaged(offset, String.valueOf(unreadable.getMessage()));
            }
        }
    }

    /** The offset after the last byte that is not zero; {@code offset} if there is none from there on. */
    long silentFrom(long offset) throws IOException {
        long end = offset;
        var zeros = new byte[READING];
        for (long at = offset; at < size; at += READING) {
            int last = readAtMost(at);
            if (Arrays.equals(reading.array(), 0, last, zeros, 0, last)) {
                continue; // each start reads megabytes of them
            }
            while (last > 0 && reading.get(last - 1) == 0) {
                last--;
            }
            end = last > 0 ? at + last : end;
        }
        return end;
    }

    private ScanResult withoutFrame(long offset) throws IOException {
        boolean silent = SilentSectors.isSilent(reading, 0, BatchFrame.SIZE);
        boolean cutShort = reading.get(BatchFrame.SIZE - 1) == 0;
        if (silent && silentFrom(offset) == offset) {
            return new ScanResult.Untouched();
        }
        return cutShort ? torn(offset) : new ScanResult.Damaged("a batch's frame was changed after it was written");
    }

    private ScanResult withFrame(BatchFrame frame, long offset) throws IOException {
        long from = offset + BatchFrame.SIZE;
        long to = offset + frame.extent();
        SilentSectors sectors = new SilentSectors();
        sectors.begin(from);
        CRC32C crc = new CRC32C();
        byte last = 0;
        for (long at = from; at < to; at += READING) {
            int count = (int) Math.min(READING, to - at);
            read(at, count);
            sectors.see(reading);
            last = reading.get(count - 1);
            crc.update(reading);
        }
        if ((int) crc.getValue() == frame.checksum()) {
            return new ScanResult.Whole(frame);
        }
        boolean incomplete = sectors.count() > frame.silent() || last == 0;
        return incomplete ? torn(offset) : new ScanResult.Damaged("a batch was changed after it was written");
    }

    private ScanResult torn(long offset) throws IOException {
        OptionalLong later = frameBehind(offset);
        return later.isEmpty()
                ? new ScanResult.Torn()
                : new ScanResult.Damaged("a batch is not complete, but at offset " + later.getAsLong()
                        + " is another one, which was written after this one was durable");
    }

    private OptionalLong frameBehind(long offset) throws IOException {
        for (long start = offset + BatchFrame.SIZE; start < size; start += READING) {
            int count = readAtMost(start);
            for (int at = 0; at + BatchFrame.SIZE <= count; at += BatchFrame.SIZE) {
                if (BatchFrame.read(reading, at, segment.place(start + at)).isPresent()) {
                    return OptionalLong.of(start + at);
                }
            }
        }
        return OptionalLong.empty();
    }

    /** Reads up to the end of the file, or as much as fits into the buffer. Returns the number of bytes. */
    private int readAtMost(long offset) throws IOException {
        int count = (int) Math.min(READING, size - offset);
        read(offset, count);
        return count;
    }

    /** Reads {@code count} bytes, with zeros after the end of the file. */
    private void read(long offset, int count) throws IOException {
        reading.clear().limit(count);
        segment.file().readAll(reading, offset);
        reading.flip();
    }
}

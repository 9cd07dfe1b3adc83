package dev.synod.coordination.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Writes the basic values that commands and states consist of. */
public final class Writer {

    /** A table for each class: only then can it sort values that have the same hash code. */
    private final Map<Class<?>, Map<Object, Integer>> shared = new LinkedHashMap<>();

    private int sharedCount;
    private byte[] bytes;
    private int length;
    private boolean isCounting;
    private final CRC32C checksum = new CRC32C();
    private int counted;
    private boolean isRecording;
    private final List<Postponed> postponed = new ArrayList<>();

    /** What a recording has not written yet. It belongs before the byte at {@code offset}. */
    private record Postponed(int offset, Consumer<Writer> write) {}

    public Writer() {
        this(128);
    }

    /** Creates a writer with room for so many bytes. */
    public Writer(int size) {
        bytes = new byte[size];
    }

    /** Creates a writer that keeps nothing. It only counts the bytes, and computes their checksum. */
    public static Writer counting() {
        var writer = new Writer(4_096);
        writer.isCounting = true;
        return writer;
    }

    /**
     * Creates a writer that only notes the values of {@link #each} and {@link #shared}, which takes much less time than
     * to write them. Its only use is {@link #replay}.
     */
    public static Writer recording() {
        var writer = new Writer();
        writer.isRecording = true;
        return writer;
    }

    /** Writes to {@code out} all that this {@link #recording} was given, and returns {@code out}. */
    public Writer replay(Writer out) {
        int from = 0;
        for (var next : postponed) {
            next.write().accept(out.copy(bytes, from, next.offset() - from));
            from = next.offset();
        }
        return out.copy(bytes, from, length - from);
    }

    /** Writes one byte, 0 to 127, that says which kind of value follows. */
    public Writer tag(int kind) {
        room(1);
        bytes[length++] = (byte) kind;
        return this;
    }

    /** Writes a number, 0 or more: seven bits a byte, the lowest first. The top bit is set in all but the last byte. */
    public Writer number(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("a number is 0 or more, not " + number);
        }
        return varint(number);
    }

    private Writer varint(long number) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(number | 1);
        room((bits + 6) / 7); // no more than it takes: a large array must not grow for its last number
        long rest = number;
        while ((rest & ~0x7FL) != 0) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
        return this;
    }

    /** Writes a number that may be negative: 0, -1, 1, -2, … become the numbers 0, 1, 2, 3, … */
    public Writer integer(int number) {
        return varint(((number << 1) ^ (number >> 31)) & 0xFFFF_FFFFL);
    }

    /** Writes eight bytes, the highest first. */
    public Writer bits(long number) {
        room(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[length++] = (byte) (number >>> shift);
        }
        return this;
    }

    /** Writes the length in bytes, then the text in UTF-8. */
    public Writer text(String text) {
        return block(text.getBytes(UTF_8));
    }

    /** Writes the length, then the bytes. */
    public Writer block(byte[] block) {
        return number(block.length).copy(block, 0, block.length);
    }

    private Writer copy(byte[] source, int offset, int count) {
        if (isCounting && count > bytes.length) { // the buffer need not grow for bytes that it does not keep
            count();
            checksum.update(source, offset, count);
            counted += count;
            return this;
        }
        room(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
        return this;
    }

    /** Writes the whole seconds, then the remaining nanoseconds. */
    public Writer duration(Duration duration) {
        return number(duration.getSeconds()).number(duration.getNano());
    }

    /** Writes the seconds since 1970 in eight bytes, then the nanoseconds. */
    public Writer instant(Instant instant) {
        return bits(instant.getEpochSecond()).number(instant.getNano());
    }

    /** Writes the number of entries, then each key and value, sorted by key. */
    public Writer texts(Map<String, String> texts) {
        number(texts.size());
        texts.forEach((key, value) -> text(key).text(value));
        return this;
    }

    /** Writes 0 for an empty Optional, else 1 and the value. */
    public <T> Writer optional(Optional<T> part, BiConsumer<Writer, T> write) {
        tag(part.isPresent() ? 1 : 0);
        part.ifPresent(present -> write.accept(this, present));
        return this;
    }

    /** Writes the values, without their number. They must be immutable; the list may change afterwards. */
    public <T> Writer each(List<T> values, BiConsumer<T, Writer> write) {
        if (isRecording) {
            var present = List.copyOf(values);
            return postpone(out -> out.each(present, write));
        }
        values.forEach(value -> write.accept(value, this));
        return this;
    }

    private Writer postpone(Consumer<Writer> write) {
        postponed.add(new Postponed(length, write));
        return this;
    }

    /**
     * Writes a value that may occur again. The first time, it writes 0 and the value; later, the number of the value
     * among all shared values. The value must be immutable, and needs {@code equals} and {@code hashCode}.
     */
    public <T extends Comparable<T>> Writer shared(T value, BiConsumer<Writer, T> write) {
        if (isRecording) {
            return postpone(out -> out.shared(value, write)); // its number depends on what is postponed before it
        }
        var numbers = shared.computeIfAbsent(value.getClass(), type -> new LinkedHashMap<>());
        Integer number = numbers.get(value);
        if (number != null) {
            return number(number);
        }
        write.accept(number(0), value);
        numbers.put(value, ++sharedCount);
        return this;
    }

    /** Leaves room for bytes that the caller fills in later. */
    public Writer skip(int count) {
        room(count);
        length += count;
        return this;
    }

    /** Returns how many bytes were written. */
    public int size() {
        return counted + length;
    }

    /** Returns the size and the CRC32C of the written bytes. Call this only on a {@link #counting} writer. */
    public long checksum() {
        count();
        return checksum(counted, checksum);
    }

    /** Returns the same for bytes that another writer has written. */
    public static long checksum(ByteBuffer written) {
        var checksum = new CRC32C();
        int size = written.remaining();
        checksum.update(written);
        return checksum(size, checksum);
    }

    private static long checksum(int size, CRC32C checksum) {
        return (long) size << Integer.SIZE | checksum.getValue();
    }

    /** Returns the written bytes. Call this once, at the end: the array may be the writer's own. */
    public byte[] bytes() {
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }

    private void count() {
        checksum.update(bytes, 0, length);
        counted += length;
        length = 0;
    }

    private void room(int needed) {
        if (isCounting && bytes.length - length < needed) {
            count();
        }
        if (bytes.length - length < needed) {
            // Large states grow by a quarter, because the old and the new array are in memory together. The length
            // stays an int, because StateMeter.MOST keeps states far below 2 GiB.
            int larger = bytes.length < 1 << 22 ? bytes.length * 2 : bytes.length + bytes.length / 4;
            bytes = Arrays.copyOf(bytes, Math.max(larger, length + needed));
        }
    }
}

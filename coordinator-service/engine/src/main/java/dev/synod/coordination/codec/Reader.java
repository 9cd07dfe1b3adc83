package dev.synod.coordination.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reads what {@link Writer} wrote. The bytes may be corrupt: every method throws {@link IllegalArgumentException} if
 * they are not an encoding that {@link Writer} produces. It never allocates more memory than the bytes can fill.
 */
public final class Reader {

    private static final int NANOS = 1_000_000_000;

    private final ByteBuffer bytes;
    private final UnaryOperator<String> share;
    private final List<Object> shared = new ArrayList<>();
    /** By class, as in {@link Writer}. */
    private final Map<Class<?>, Set<Object>> distinct = new LinkedHashMap<>();

    /** Creates a reader with its own view of the buffer. The caller's buffer does not change. */
    public Reader(ByteBuffer bytes) {
        this(bytes, UnaryOperator.identity());
    }

    private Reader(ByteBuffer bytes, UnaryOperator<String> share) {
        this.bytes = bytes.slice();
        this.share = share;
    }

    /** Creates a reader for a whole state, in which names occur many times: {@link #name} returns each only once. */
    public static Reader ofState(ByteBuffer bytes) {
        var names = new LinkedHashMap<String, String>();
        return new Reader(bytes, name -> Objects.requireNonNullElse(names.putIfAbsent(name, name), name));
    }

    public int tag() {
        return readByte() & 0xFF;
    }

    /** Reads a tag that is 1 for yes, and 0 for no. */
    public boolean flag(String of) {
        return switch (tag()) {
            case 0 -> false;
            case 1 -> true;
            default -> throw malformed("a tag for " + of + " that is not 0 or 1");
        };
    }

    public long number() {
        long number = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            byte next = readByte();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                if (next == 0 && shift > 0) {
                    throw malformed("a number with a needless zero at its end");
                }
                return number;
            }
        }
        throw malformed("a number of more than 63 bits");
    }

    /** Reads a number that fits an {@code int}. */
    public int count() {
        long number = number();
        if (number > Integer.MAX_VALUE) {
            throw malformed("a count of " + number);
        }
        return (int) number;
    }

    public int integer() {
        long number = number();
        if (number > 0xFFFF_FFFFL) {
            throw malformed("an integer of more than 32 bits");
        }
        return (int) (number >>> 1) ^ -(int) (number & 1);
    }

    public long bits() {
        require(8);
        return bytes.getLong();
    }

    public String text() {
        int length = count();
        require(length);
        var encoded = new byte[length];
        bytes.get(encoded);
        // Most texts are ASCII names. For them, the strict UTF-8 decoder would take most of the reading time.
        return isAscii(encoded) ? new String(encoded, ISO_8859_1) : decoded(encoded);
    }

    /** As {@link #text}, for names. */
    public String name() {
        return share.apply(text());
    }

    private static boolean isAscii(byte[] encoded) {
        int seen = 0;
        for (byte unit : encoded) {
            seen |= unit;
        }
        return seen >= 0;
    }

    private static String decoded(byte[] encoded) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(encoded)).toString();
        } catch (CharacterCodingException notUtf8) {
            throw new IllegalArgumentException("malformed: a text that is not UTF-8", notUtf8);
        }
    }

    public byte[] block() {
        int length = count();
        require(length);
        var block = new byte[length];
        bytes.get(block);
        return block;
    }

    public Duration duration() {
        long seconds = number();
        return Duration.ofSeconds(seconds, nanos());
    }

    private int nanos() {
        int nanos = count();
        if (nanos >= NANOS) {
            throw malformed("a second of " + nanos + " nanoseconds");
        }
        return nanos;
    }

    public Instant instant() {
        long seconds = bits();
        if (seconds < Instant.MIN.getEpochSecond() || seconds > Instant.MAX.getEpochSecond()) {
            throw malformed("a time " + seconds + " seconds from 1970");
        }
        return Instant.ofEpochSecond(seconds, nanos());
    }

    public Map<String, String> texts() {
        int size = count();
        var texts = new TreeMap<String, String>();
        for (int i = 0; i < size; i++) {
            String key = text();
            if (!texts.isEmpty() && texts.lastKey().compareTo(key) >= 0) {
                throw malformed("keys that are not in order");
            }
            texts.put(key, text());
        }
        return texts;
    }

    public <T> Optional<T> optional(Function<Reader, T> read) {
        int present = tag();
        return switch (present) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(read.apply(this));
            default -> throw malformed("an optional part must begin with 0 or 1, not " + present);
        };
    }

    /** Reads a value that may occur again. Later occurrences return the same object as the first. */
    public <T extends Comparable<T>> T shared(Class<T> type, Function<Reader, T> read) {
        int number = count();
        if (number > 0) {
            if (number > shared.size() || !type.isInstance(shared.get(number - 1))) {
                throw malformed("no shared value of this kind has the number " + number);
            }
            return type.cast(shared.get(number - 1));
        }
        T value = read.apply(this);
        if (!distinct.computeIfAbsent(type, first -> new LinkedHashSet<>()).add(value)) {
            throw malformed("a shared value that was written twice");
        }
        shared.add(value);
        return value;
    }

    public void end() {
        if (bytes.hasRemaining()) {
            throw malformed(bytes.remaining() + " bytes too many");
        }
    }

    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    private byte readByte() {
        require(1);
        return bytes.get();
    }

    private void require(int needed) {
        if (bytes.remaining() < needed) {
            throw malformed(needed - bytes.remaining() + " bytes missing");
        }
    }

    /** Returns the exception for malformed bytes. */
    public static IllegalArgumentException malformed(String what) {
        return new IllegalArgumentException("malformed: " + what);
    }
}

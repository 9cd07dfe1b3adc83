package dev.synod.coordination;

import java.util.Map;
import java.util.Optional;

/**
 * How a state counts the memory of what clients have sent. All nodes must count alike, because the count decides what
 * is refused and trimmed. So a written state says how it counts.
 */
public enum Counting {
    /** Counts texts as the heap stores them, and leaves out many texts and names that events and entries repeat. */
    PARTIAL(1),

    /** Counts them all. A text counts as much as it takes on the heap or in a snapshot, whichever is more. */
    COMPLETE(2);

    private static final int METADATA = 90;
    private static final int PAIR = 40;

    private final int version;

    Counting(int version) {
        this.version = version;
    }

    /** Returns the first byte of a written state that counts this way. The bytes after it have the same format. */
    public int version() {
        return version;
    }

    /** Returns about how many bytes a text takes. */
    public long sizeOf(String text) {
        long onHeap = text.length();
        long written = text.length();
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (unit > 0x7F) {
                written += unit < 0x800 || Character.isSurrogate(unit) ? 1 : 2;
                onHeap = unit > 0xFF ? 2L * text.length() : onHeap; // one such character doubles all others
            }
        }
        long bytes = this == COMPLETE ? Math.max(onHeap, written) : onHeap;
        return 40 + ((bytes + 7) & ~7L);
    }

    /** Returns about how many bytes a text takes, if it is there. */
    public long sizeOf(Optional<String> text) {
        return text.isPresent() ? 16 + sizeOf(text.get()) : 0;
    }

    /** Returns about how many bytes the metadata of a session take. */
    public long sizeOf(Map<String, String> metadata) {
        long bytes = metadata.isEmpty() ? 0 : METADATA;
        for (var pair : metadata.entrySet()) {
            bytes += PAIR + sizeOf(pair.getKey()) + sizeOf(pair.getValue());
        }
        return bytes;
    }

    /** Returns these bytes, or 0 if this is {@link #PARTIAL}. */
    public long ifComplete(long bytes) {
        return this == COMPLETE ? bytes : 0;
    }
}

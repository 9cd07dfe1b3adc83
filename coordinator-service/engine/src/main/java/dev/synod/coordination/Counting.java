package dev.synod.coordination;

import java.util.Map;
import java.util.Optional;

/**
 * Counts the memory of the texts that clients have sent. All nodes must count alike, because the count decides what is
 * refused and trimmed.
 */
public final class Counting {

    private static final int METADATA = 90;
    private static final int PAIR = 40;

    private Counting() {}

    /** Returns about how many bytes a text takes on the heap or in a snapshot, whichever is more. */
    public static long sizeOf(String text) {
        long onHeap = text.length();
        long written = text.length();
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (unit > 0x7F) {
                written += unit < 0x800 || Character.isSurrogate(unit) ? 1 : 2;
                onHeap = unit > 0xFF ? 2L * text.length() : onHeap; // one such character doubles all others
            }
        }
        long bytes = Math.max(onHeap, written);
        return 40 + ((bytes + 7) & ~7L);
    }

    /** Returns about how many bytes a text takes, if it is there. */
    public static long sizeOf(Optional<String> text) {
        return text.isPresent() ? 16 + sizeOf(text.get()) : 0;
    }

    /** Returns about how many bytes the metadata of a session take. */
    public static long sizeOf(Map<String, String> metadata) {
        long bytes = metadata.isEmpty() ? 0 : METADATA;
        for (var pair : metadata.entrySet()) {
            bytes += PAIR + sizeOf(pair.getKey()) + sizeOf(pair.getValue());
        }
        return bytes;
    }
}

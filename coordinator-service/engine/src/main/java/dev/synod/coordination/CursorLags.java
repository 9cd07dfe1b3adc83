package dev.synod.coordination;

import java.util.Comparator;
import java.util.List;

/**
 * The cursors that have unread events or fail.
 *
 * @param cursors the worst first
 * @param bytes how much of their share the unread events of all topics use
 */
public record CursorLags(List<CursorView> cursors, long bytes, long share) {

    /** Those that stop their topic come first, then those that fail, then those that use most of their topic's part. */
    public static final Comparator<CursorView> WORST_FIRST = Comparator
            .comparing((CursorView cursor) -> cursor.unread().fillsPart())
            .thenComparing(cursor -> cursor.failing().isPresent())
            .thenComparingDouble(cursor -> cursor.unread().usedRatio())
            .thenComparingLong(cursor -> cursor.unread().events())
            .reversed();
}

package dev.synod.coordination.event;

import dev.synod.coordination.name.Position;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The topics of clients that have events and no cursor. From feature level 13 on, they give way as a whole: a topic
 * keeps its newest event, so many of them would otherwise use up the memory for events, or the places for topics.
 */
final class TopicsWithoutCursor {

    private final CursorTable cursors;

    /** By the position of the newest event. One decree publishes to one topic only. */
    private final NavigableMap<Position, TopicEntry> byNewest = new TreeMap<>();

    private long bytes;

    TopicsWithoutCursor(CursorTable cursors) {
        this.cursors = cursors;
    }

    /** Adds the topic if it is one of them. Call {@link #subtract} before its newest event or its cursors change. */
    void add(TopicEntry topic) {
        if (isOne(topic) && byNewest.put(newestOf(topic), topic) == null) {
            bytes += leastOf(topic);
        }
    }

    void subtract(TopicEntry topic) {
        if (!topic.events().isEmpty() && byNewest.remove(newestOf(topic), topic)) {
            bytes -= leastOf(topic);
        }
    }

    private boolean isOne(TopicEntry topic) {
        return !topic.name().isReserved()
                && !topic.events().isEmpty()
                && topic.last() > topic.deletedThrough()
                && !cursors.hasAny(topic.name());
    }

    private static Position newestOf(TopicEntry topic) {
        return topic.events().getLast().position();
    }

    private static long leastOf(TopicEntry topic) {
        return TopicEntry.size(topic.name()) + topic.events().bytesFrom(topic.events().size() - 1);
    }

    /** Returns about how many bytes they take with only their newest events. */
    long bytes() {
        return bytes;
    }

    /** Returns them, first the one that has been silent for the longest time. */
    Collection<TopicEntry> longestSilentFirst() {
        return byNewest.values();
    }

    /** Returns whether a search through all topics finds the same. */
    boolean isRight(Iterable<TopicEntry> topics) {
        var again = new TopicsWithoutCursor(cursors);
        topics.forEach(again::add);
        return again.bytes == bytes && again.byNewest.equals(byNewest);
    }
}

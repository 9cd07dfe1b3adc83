package dev.synod.coordination.event;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.TopicName;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Knows which events cursors hold, and limits their memory.
 *
 * <p>A topic's part is a fifth of the share that the other topics leave. So stuck listeners always leave something to
 * the next topic, as {@link Creators} do to the next caller. A topic below its part takes one more request of any size:
 * else a large batch could wait for ever.
 */
public final class UnreadEvents {

    /** A topic may use one in so many of the bytes that the others leave. */
    private static final int PARTS = 5;

    private final StateMeter meter;

    /** Also those of topics that have no event yet. The cursors count their memory. */
    private final Map<String, Hold> holds = new TreeMap<>();

    /** How many bytes of all topics count against the share. */
    private long counted;

    UnreadEvents(StateMeter meter) {
        this.meter = meter;
    }

    /**
     * What one cursor holds, or all cursors of a topic.
     *
     * @param after the topic keeps the events after this sequence
     * @param countedAfter only those after this one use the topic's part. The others were stored before a cursor began
     *     to hold them. If they counted, a new listener would stop all publishers until it has caught up
     */
    public record Hold(long after, long countedAfter) {

        /** Returns what both hold together. */
        public Hold and(Hold other) {
            return new Hold(Math.min(after, other.after), Math.min(countedAfter, other.countedAfter));
        }
    }

    Optional<Hold> of(TopicName topic) {
        return Optional.ofNullable(holds.get(topic.text()));
    }

    void put(TopicName topic, Optional<Hold> hold) {
        hold.ifPresentOrElse(present -> holds.put(topic.text(), present), () -> holds.remove(topic.text()));
    }

    /** Adds the unread events of a topic to the sums. Call {@link #subtract} before the topic changes. */
    void add(TopicEntry topic) {
        meter.addUnread(topic.heldBytes());
        counted += topic.countedBytes();
    }

    void subtract(TopicEntry topic) {
        meter.addUnread(-topic.heldBytes());
        counted -= topic.countedBytes();
    }

    /** Returns how many bytes of unread events count against the share. */
    public long counted() {
        return counted;
    }

    /** Returns the part of a topic of which so many bytes are counted. It is at least 1. */
    long part(long ofTopic) {
        return Math.max(1, (meter.shareOfUnread() - (counted - ofTopic)) / PARTS);
    }

    /** Returns whether a search through all topics finds the same sums. */
    boolean isRight(Iterable<TopicEntry> topics) {
        long held = 0;
        long all = 0;
        for (TopicEntry topic : topics) {
            held += topic.heldBytes();
            all += topic.countedBytes();
        }
        return held == meter.unread() && all == counted;
    }
}

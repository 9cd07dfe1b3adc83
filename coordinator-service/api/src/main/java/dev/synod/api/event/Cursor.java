package dev.synod.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;

/**
 * The position of a consumer in a topic.
 *
 * @param sequence the sequence number of the last event that the consumer has processed; 0 if none
 * @param lag how many events follow that one
 * @param holds whether the topic keeps them until the consumer has read them
 * @param store where the listener keeps its position; absent if it has not said so
 * @param revision changes when the cursor is created, and when an operator moves it
 * @param pending an operator's move that the listener has not confirmed yet
 * @param unreadBytes how much of the topic's memory for unread events this cursor uses
 * @param limitBytes the size of that memory now. If a cursor uses all of it, the topic refuses new events
 * @param lost how many of the unread events the cluster no longer stores
 * @param unreadSince when the oldest unread event that is stored was published
 * @param error why the listener does not get on
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Cursor(
        String topic,
        String consumer,
        long sequence,
        long lag,
        boolean holds,
        Optional<Store> store,
        long revision,
        Optional<Pending> pending,
        long unreadBytes,
        long limitBytes,
        long lost,
        Optional<Instant> unreadSince,
        Optional<Failure> error) {

    /** Creates a cursor at the end of its topic, of which nothing else is known. */
    public Cursor(String topic, String consumer, long sequence) {
        this(topic, consumer, sequence, 0, false, Optional.empty(), 1, Optional.empty(), 0, 0, 0, Optional.empty(),
                Optional.empty());
    }

    /** Returns {@link #unreadBytes} as a percentage of {@link #limitBytes}. From 100 on, new events are refused. */
    public long usedPercent() {
        return 100 * unreadBytes / Math.max(1, limitBytes);
    }

    /** The names are those in JSON. */
    public enum Store {
        /** This cursor is the listener's position. */
        cluster,
        /** The position is in the application's database, and this cursor follows it. */
        database
    }

    /** The names are those in JSON. */
    public enum Pending {
        /** The listener goes to {@code sequence}, unless it is beyond it already. */
        forward,
        /** The listener goes to {@code sequence} in any case. */
        rewind
    }

    /**
     * A listener's failure.
     *
     * @param sequence the event with which it fails
     * @param since when it first reported a failure with that event
     */
    public record Failure(long sequence, int attempts, String message, Instant since) {}
}

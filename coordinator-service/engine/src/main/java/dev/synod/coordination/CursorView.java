package dev.synod.coordination;

import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.Optional;

/**
 * A consumer's cursor, and what it has not read.
 *
 * @param sequence that of the last event that the consumer has processed
 * @param holds whether the topic keeps the events after it
 * @param revision the position at which it was created or an operator moved it; 1 if that was before level 12
 * @param pending an operator's move that the listener has not confirmed
 */
public record CursorView(
        TopicName topic,
        ConsumerName consumer,
        long sequence,
        boolean holds,
        Optional<Store> store,
        Position revision,
        Optional<Pending> pending,
        Optional<Failing> failing,
        Unread unread) {

    /** Where a listener keeps its position. */
    public enum Store {
        CLUSTER,
        DATABASE
    }

    /** Whether an operator's move takes a listener back that is beyond it. */
    public enum Pending {
        FORWARD,
        REWIND
    }

    /**
     * What a listener reports if it does not get on.
     *
     * @param sequence the event with which it fails
     */
    public record Failure(long sequence, int attempts, String message) {

        public static final int LONGEST_MESSAGE = 1_000;

        public Failure {
            Texts.check("a message", message);
            if (sequence < 0 || attempts < 0 || message.length() > LONGEST_MESSAGE) {
                throw new IllegalArgumentException("a failure must have no negative number, and a message of at most "
                        + LONGEST_MESSAGE + " characters");
            }
        }
    }

    /** A listener's newest failure, and when it first reported one with that event. */
    public record Failing(Failure failure, Instant since) {}

    /**
     * The events after a cursor.
     *
     * @param lost how many of them are no longer stored
     * @param since when the oldest stored one was published
     * @param bytes how much of the topic's part of the memory for unread events they use
     * @param limit the size of that part, at least 1
     */
    public record Unread(long events, long lost, Optional<Instant> since, long bytes, long limit) {

        /** Returns how much of the topic's part they use. */
        public double usedRatio() {
            return (double) bytes / limit;
        }

        /** Returns whether they keep new events out of the topic. */
        public boolean fillsPart() {
            return bytes >= limit;
        }
    }
}

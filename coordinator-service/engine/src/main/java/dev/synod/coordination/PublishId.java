package dev.synod.coordination;

import dev.synod.coordination.name.SourceName;

/** Identifies a request to publish, so that its repetition stores nothing. */
public sealed interface PublishId {

    /** How many lanes a session has. */
    int LANES = 64;

    /**
     * A request in a lane of its session. The client has one request at a time in a lane, so only the last one is
     * remembered.
     *
     * @param lane from 0
     * @param number from 1, and above those of the lane's earlier requests
     */
    record InLane(int lane, long number) implements PublishId {
        public InLane {
            if (lane < 0 || lane >= LANES || number < 1) {
                throw new IllegalArgumentException(
                        "a lane must be 0 to " + (LANES - 1) + " and a number 1 or more, not " + lane + " and "
                                + number);
            }
        }
    }

    /** An idempotency key that belongs to the topic, so that any session can repeat the request. */
    record KeyOfTopic(String key) implements PublishId {
        public KeyOfTopic {
            Texts.check("an idempotency key", key);
        }
    }

    /**
     * A batch of a source. A source has one batch at a time in a topic, and any session can send it.
     *
     * @param number from 1, and above those of the source's earlier batches
     * @param mark tells batches apart that have the same number and the same events
     */
    record OfSource(SourceName source, long number, String mark) implements PublishId {
        public OfSource {
            if (number < 1) {
                throw new IllegalArgumentException("a number must be 1 or more, not " + number);
            }
            Texts.check("a mark", mark);
        }
    }
}

package dev.synod.spring.outbox;

import java.time.Duration;
import java.util.Optional;

/**
 * What waits in an outbox for one topic.
 *
 * @param age of the oldest event
 * @param failure why this instance could not send them at its last attempt
 * @hidden
 */
public record OutboxBacklog(String topic, long events, Duration age, Optional<String> failure) {

    static OutboxBacklog of(String topic, long events, Duration age) {
        return new OutboxBacklog(topic, events, age, Optional.empty());
    }

    OutboxBacklog because(Optional<String> why) {
        return new OutboxBacklog(topic, events, age, why);
    }
}

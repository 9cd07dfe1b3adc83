package dev.synod.spring.context;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import java.time.Duration;
import java.util.List;

/** What the configuration stands beside, and none of these tests asks. */
final class NoEvents implements Events {

    @Override
    public Event publish(String topic, Publication publication) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Event publish(String topic, Publication publication, String idempotencyKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Event> after(String topic, long sequence, Duration wait) {
        throw new UnsupportedOperationException();
    }
}

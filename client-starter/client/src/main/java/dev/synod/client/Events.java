package dev.synod.client;

import dev.synod.api.event.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Publishes events to the cluster and reads them. */
public interface Events {

    /**
     * Publishes an event, at most once. It counts as later than all events that the current thread knows of.
     * It does not wait for a transaction, and a rollback does not undo it. One interrupt does not stop the request; the
     * thread keeps its flag.
     *
     * @throws SynodException.UnknownOutcome if it may have been published or not. Another call may publish it twice,
     *     unless both have an idempotency key
     */
    Event publish(String topic, Publication publication);

    /**
     * As {@link #publish(String, Publication)}, but a call with the same key returns the first call's event, also in
     * another process. A topic remembers a key for an hour, or less if the cluster's memory is short.
     *
     * @param idempotencyKey 1 to 200 visible ASCII characters
     * @throws SynodException.Refused with {@code IDEMPOTENCY_KEY_REUSED} if the key was used for another event, and
     *     with {@code KEY_FORGOTTEN} if its event was stored and is already deleted
     */
    Event publish(String topic, Publication publication, String idempotencyKey);

    /** The events after a sequence number, oldest first. If there are none, waits for the first one. */
    List<Event> after(String topic, long sequence, Duration wait);

    /** The first event after a sequence number, without waiting; empty if there is none. */
    default Optional<Event> firstAfter(String topic, long sequence) {
        return after(topic, sequence, Duration.ZERO).stream().findFirst();
    }

    /**
     * An event to publish.
     *
     * @param type any text, such as {@code order.placed}. It is a tag of the metrics, so it should contain no id
     * @param key what the event is about
     * @param data any object that can be written as JSON
     */
    record Publication(String type, Optional<String> key, @Nullable Object data) {}
}

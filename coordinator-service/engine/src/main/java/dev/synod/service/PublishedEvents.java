package dev.synod.service;

import dev.synod.api.event.PublishRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The events that one request publishes, all or none.
 *
 * @param form the form of the body, which determines the field names in errors
 * @param key the idempotency key of the whole request
 * @param keys the idempotency keys of the single events: none, or one for each event
 * @param parameters what else identifies the request
 */
public record PublishedEvents(
        Form form,
        List<@Nullable PublishRequest> events,
        Optional<String> key,
        List<String> keys,
        Parameters parameters) {

    /** Creates a request that only its keys identify, within its session. */
    public PublishedEvents(Form form, List<@Nullable PublishRequest> events, Optional<String> key, List<String> keys) {
        this(form, events, key, keys, new Parameters(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /** The query parameters with these names, as text. */
    public record Parameters(Optional<String> lane, Optional<String> number, Optional<String> keyScope) {}

    /** Returns this request with a number in a lane of its session. */
    public PublishedEvents inLane(int lane, long number) {
        var numbered = new Parameters(
                Optional.of(Integer.toString(lane)), Optional.of(Long.toString(number)), parameters.keyScope());
        return new PublishedEvents(form, events, key, keys, numbered);
    }

    /** Returns this request with a key that belongs to the topic, and so outlives the session. */
    public PublishedEvents withKeyOfTopic() {
        var scoped = new Parameters(parameters.lane(), parameters.number(), Optional.of("topic"));
        return new PublishedEvents(form, events, key, keys, scoped);
    }

    /** Whether the body is one event, an array of events, or a source's batch. */
    public enum Form {
        ONE,
        ARRAY,
        BATCH;

        /** Returns the path to a field of the event at {@code index}. */
        public String field(int index, String field) {
            return switch (this) {
                case ONE -> field;
                case ARRAY -> "[" + index + "]." + field;
                case BATCH -> "events[" + index + "]." + field;
            };
        }
    }
}

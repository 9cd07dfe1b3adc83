package dev.synod.api.event;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request to publish an event.
 *
 * @param session the open session that publishes the event
 * @param type the kind of event, a name that the publisher chooses; 1 to 200 characters
 * @param key the thing that the event is about, at most 500 characters; optional
 * @param data any JSON value, at most 256 KiB; default null
 * @param causes ids of at most 100 events that caused this one, in addition to all events that the session knows
 */
public record PublishRequest(
        Optional<String> session,
        Optional<String> type,
        Optional<String> key,
        @Nullable Object data,
        Optional<List<@Nullable String>> causes) {

    /** How many lanes a session has, numbered from 0. The cluster remembers the last request of each. */
    public static final int LANES = 64;
}

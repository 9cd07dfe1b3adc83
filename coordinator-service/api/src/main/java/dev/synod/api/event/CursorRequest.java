package dev.synod.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * The request to move a consumer's cursor behind an event.
 *
 * @param sequence the sequence number of that event; 0 moves the cursor before the first event
 * @param holds whether the topic keeps the unread events; default: as before, and true at first
 * @param store {@code cluster} or {@code database}: where the listener keeps its position; default: as before
 * @param revision a listener sends that of the cursor as it knows it, or 0 to create one. If the cursor has another,
 *     nothing changes. A request without it is an operator's
 * @param error why the listener does not get on; only with {@code revision}. A listener's request without it clears it
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record CursorRequest(
        Optional<Long> sequence,
        Optional<Boolean> holds,
        Optional<String> store,
        Optional<Long> revision,
        Optional<Failure> error) {

    /** Creates a request that only moves the cursor. */
    public CursorRequest(Optional<Long> sequence) {
        this(sequence, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * A listener's failure.
     *
     * @param sequence the event with which it fails
     * @param attempts how often it has tried that event
     * @param message for people to read; only the first 1,000 characters are stored
     */
    public record Failure(Optional<Long> sequence, Optional<Integer> attempts, Optional<String> message) {

        public static Failure of(long sequence, int attempts, String message) {
            return new Failure(Optional.of(sequence), Optional.of(attempts), Optional.of(message));
        }
    }
}

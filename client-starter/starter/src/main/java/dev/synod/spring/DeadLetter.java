package dev.synod.spring;

import dev.synod.api.event.DeadLetterNames;
import org.jspecify.annotations.Nullable;

/**
 * The data of an event that a listener has moved to its {@link CausalListener#deadLetter} topic. That event has the
 * type {@link #TYPE}.
 *
 * @param listener the name of the listener that failed
 * @param topic of the failed event, as are {@code sequence}, {@code id}, {@code type} and {@code key}
 * @param attempts how often the listener tried it
 * @param error the last failure, with its causes
 * @param data of the failed event
 * @param dataFollows whether that data was too large for this record. It is then the data of the next event, which has
 *     the type {@link #TYPE_OF_DATA}
 */
public record DeadLetter(
        String listener,
        String topic,
        long sequence,
        String id,
        String type,
        @Nullable String key,
        int attempts,
        String error,
        @Nullable Object data,
        boolean dataFollows) {

    public static final String TYPE = DeadLetterNames.TYPE;
    public static final String TYPE_OF_DATA = DeadLetterNames.TYPE_OF_DATA;
}

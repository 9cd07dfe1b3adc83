package dev.synod.spring.listener;

import dev.synod.client.SynodException;
import dev.synod.spring.DeadLetter;
import java.time.Instant;
import java.util.List;

/**
 * The events that this application's listeners have moved aside after their {@code attempts}.
 *
 * <pre>{@code
 * for (var waiting : deadLetters.list()) {
 *     if (waiting.letter().error().contains("ConnectException")) {
 *         deadLetters.deliverAgain(waiting);
 *     }
 * }
 * }</pre>
 *
 * <p>Each method sends requests, takes no part in a transaction, and throws {@link SynodException} if they fail.
 */
public interface DeadLetters {

    /** The dead letters that wait: of each topic the oldest first, and at most 1,000 or 4 MB. */
    List<Waiting> list();

    /**
     * Has the listener called with this event once more, between two other events, and does not wait for that. If the
     * call uses up its attempts again, the event becomes a new dead letter.
     *
     * @return false if the letter no longer waited
     */
    boolean deliverAgain(Waiting letter);

    /**
     * The same for all dead letters of a listener, in their order.
     *
     * @return how many they were
     * @throws IllegalArgumentException if this application has no such listener with a dead-letter topic
     */
    int deliverAllAgain(String listener);

    /**
     * Gives an event up for good.
     *
     * @return false if the letter no longer waited
     */
    boolean drop(Waiting letter);

    /**
     * A dead letter that nobody has had delivered again or dropped.
     *
     * @param topic the dead-letter topic, and {@code sequence} is the letter's there
     * @param since when the listener gave up
     */
    record Waiting(String topic, long sequence, Instant since, DeadLetter letter) {}
}

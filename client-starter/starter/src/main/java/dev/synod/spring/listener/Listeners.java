package dev.synod.spring.listener;

import java.util.List;
import java.util.Optional;

/** The application's methods with {@code @CausalListener}, and how far this process has read for them. */
public interface Listeners {

    /** The progress of all listeners; empty until the application has started. Sends no request. */
    List<Progress> progress();

    /**
     * The progress of one listener.
     *
     * @param reads whether this process receives its events; otherwise another process or none does
     * @param passed the last processed sequence, if this process reads and knows it
     * @param lag how many events follow that one, as of the reader's last request
     * @param failure why the listener does not get on, if this process reads
     * @param deadLetters how many events this process has moved aside or skipped after failures
     */
    record Progress(
            String listener,
            String topic,
            boolean reads,
            Optional<Long> passed,
            Optional<Long> lag,
            Optional<Failure> failure,
            long deadLetters) {}

    /**
     * The last of a listener's failures in a row.
     *
     * @param attempts how many there were
     */
    record Failure(int attempts, String error) {}
}

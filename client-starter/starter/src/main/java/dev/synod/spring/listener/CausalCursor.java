package dev.synod.spring.listener;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.OptionalLong;

/** Stores how far each listener has read its topic, beyond the end of the process. Each reader uses one thread. */
public interface CausalCursor {

    /** Says at start-up what keeps it from storing cursors, without a full stop; empty if nothing does. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * Takes the cursor over. Returns the last processed sequence; empty if the listener has no cursor yet. If the
     * implementation stores fencing tokens, readers with a smaller one can no longer move the cursor. Unless it
     * {@link #isTransactional}, an idle reader calls this again after each wait.
     *
     * @throws StaleReaderException if a larger token has taken the cursor over
     */
    OptionalLong take(Reader reader);

    /** Creates the listener's cursor after this sequence; 0 is before the first event. */
    void begin(Reader reader, long sequence);

    /**
     * Runs the work for the next event, and moves the cursor past it; in one transaction if the implementation can.
     *
     * @throws StaleReaderException if another reader has taken the cursor over; the work was rolled back
     * @throws DeliveryException if the work failed; the cursor has not moved
     */
    void move(Reader reader, long sequence, Runnable work);

    /** The same for work that calls this method, whose annotations may ask for a certain kind of transaction. */
    default void move(Reader reader, long sequence, Method listener, Runnable work) {
        move(reader, sequence, work);
    }

    /** Whether {@link #move} runs the work in a transaction. If so, a fenced listener stores its token before that. */
    default boolean isTransactional() {
        return false;
    }

    /** Moves the cursor past events that have been deleted, up to this sequence. */
    default void skip(Reader reader, long sequence) {
        move(reader, sequence, () -> {});
    }

    /**
     * Stores the moves that the implementation has put off. Called before the reader waits for more events, pauses
     * after a failure, or stops, but only while it leads.
     */
    default void flush(Reader reader) {}

    /**
     * Drops the moves that are still put off, since the reader has stopped. The next reader may be in another cluster,
     * where the same sequences are other events.
     */
    default void release(Reader reader) {}

    /**
     * The process that reads for a listener.
     *
     * @param topic the topic to read
     * @param name the listener's name, unique in the cluster
     * @param fencingToken of this process's lead over the listener's other processes
     */
    record Reader(String topic, String name, long fencingToken) {}
}

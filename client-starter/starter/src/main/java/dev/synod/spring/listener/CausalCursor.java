package dev.synod.spring.listener;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores how far each listener has read its topic, outside of the cluster. A cursor in the cluster follows it, and
 * holds the unread events. Each reader uses one thread.
 */
public interface CausalCursor {

    /** Says at start-up what keeps it from storing cursors, without a full stop; empty if nothing does. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * Takes the cursor over. Returns the last processed sequence; empty if the listener has no cursor yet. If the
     * implementation stores fencing tokens, readers with a smaller one can no longer move the cursor.
     *
     * @throws StaleReaderException if a larger token has taken the cursor over
     */
    OptionalLong take(Reader reader);

    /** Creates the listener's cursor after this sequence; 0 is before the first event. */
    void begin(Reader reader, long sequence);

    /** Sets the cursor that the reader has taken to this sequence, forward or back: an operator has moved it. */
    void moveTo(Reader reader, long sequence);

    /** The names of the listeners that have a cursor in this topic. They tell a renamed listener from a new one. */
    default List<String> listeners(String topic) {
        return List.of();
    }

    /**
     * Runs the work for the next event, and moves the cursor past it; in one transaction if the implementation can.
     *
     * @throws StaleReaderException if another reader has taken the cursor over; the work was rolled back
     * @throws DeliveryException if the work failed; the cursor has not moved
     */
    void move(Reader reader, long sequence, Runnable work);

    /** The same for work that calls this method, whose annotations may ask for a certain kind of transaction. */
    default void move(Reader reader, Step step, Method listener, Runnable work) {
        if (step.after() < step.sequence() - 1) {
            skip(reader, step.sequence() - 1);
        }
        move(reader, step.sequence(), work);
    }

    /** Whether {@link #move} runs the work in a transaction. If so, a fenced listener stores its token before that. */
    default boolean isTransactional() {
        return false;
    }

    /** Moves the cursor past events that are deleted or of other types, up to this sequence. */
    default void skip(Reader reader, long sequence) {
        move(reader, sequence, () -> {});
    }

    /**
     * Stores the moves that the implementation has put off. Called before the cursor in the cluster follows, and
     * only while the reader leads.
     */
    default void flush(Reader reader) {}

    /**
     * Drops the moves that are still put off, since the reader has stopped. The next reader may be in another cluster,
     * where the same sequences are other events.
     */
    default void release(Reader reader) {}

    /**
     * One move of a cursor. The events in between are of types that the listener does not want.
     *
     * @param after where the cursor is
     * @param sequence the event that it passes
     */
    record Step(long after, long sequence) {}

    /**
     * The process that reads for a listener.
     *
     * @param topic the topic to read. A listener with dead letters reads two, and has a position in each
     * @param name the listener's name, unique in the cluster
     * @param fencingToken of this process's lead over the listener's other processes
     */
    record Reader(String topic, String name, long fencingToken) {}
}

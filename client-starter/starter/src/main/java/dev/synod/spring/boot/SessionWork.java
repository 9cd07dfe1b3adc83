package dev.synod.spring.boot;

import java.time.Duration;

/**
 * Work that needs the session. A shutdown waits for each bean of this type before it closes the session.
 *
 * @hidden
 */
@FunctionalInterface
public interface SessionWork {

    /** Waits until no such work is running. Returns whether it ended in time. */
    boolean awaitEnd(Duration patience);
}

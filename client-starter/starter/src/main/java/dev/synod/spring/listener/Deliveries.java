package dev.synod.spring.listener;

import dev.synod.api.event.Event;

/**
 * Wraps each call of a listener's method. Define a bean of this type to intercept them all.
 *
 * @hidden
 */
@FunctionalInterface
public interface Deliveries {

    /** Runs the call once, in this thread, and does not catch its exceptions. */
    void deliver(CausalCursor.Reader reader, Event event, Runnable call);
}

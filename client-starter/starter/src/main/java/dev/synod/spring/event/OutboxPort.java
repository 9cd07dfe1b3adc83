package dev.synod.spring.event;

import dev.synod.client.Events.Publication;

/** Where an event waits for the commit of its transaction, if the application has a database for that. */
public interface OutboxPort {

    /** Of an application without an outbox. */
    OutboxPort NONE = (topic, publication) -> false;

    /** Notes that the application publishes events. */
    default void use() {}

    /** Adds the event to the thread's transaction. Returns false if there is none that can write to an outbox. */
    boolean add(String topic, Publication publication);
}

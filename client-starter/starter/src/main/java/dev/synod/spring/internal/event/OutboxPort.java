package dev.synod.spring.internal.event;

import dev.synod.client.Events.Publication;

/** Where an event waits until Synod has stored it, if the application has a database for that. */
public interface OutboxPort {

    /** The setting with which an application does without an outbox, and accepts that events can be lost. */
    String ENABLED = "synod.client.outbox.enabled";

    /** Of an application without a database. */
    OutboxPort NONE = new OutboxPort() {};

    /** Of an application that has set {@link #ENABLED} to false. */
    OutboxPort DISABLED = new OutboxPort() {
        @Override
        public boolean acceptsLoss() {
            return true;
        }
    };

    /** Notes that the application publishes events. */
    default void use() {}

    /** Whether a transaction that has no outbox may publish after its commit. */
    default boolean acceptsLoss() {
        return false;
    }

    /** Whether the thread has a transaction that writes its events to an outbox. */
    default boolean isInTransaction() {
        return false;
    }

    /** Adds the event to the thread's transaction. Returns false if there is none that can write to an outbox. */
    default boolean add(String topic, Publication publication) {
        return false;
    }

    /** Publishes through an outbox. Returns false if the thread has a transaction, or reaches no outbox. */
    default boolean publish(String topic, Publication publication) {
        return false;
    }
}

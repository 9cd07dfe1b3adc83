package dev.synod.spring.outbox;

import dev.synod.client.Events.Publication;

/** Publishes events with the current JDBC or JPA transaction, as {@code @CausalEvent} does with a method's result. */
public interface EventOutbox {

    /**
     * Adds an event to the current transaction. It is stored once if that commits, and otherwise never. Its data is
     * written as JSON just before the commit. If Synod would refuse it, the commit fails with an
     * {@link IllegalArgumentException}.
     *
     * @throws IllegalStateException if the thread has no JDBC or JPA transaction that may write
     */
    void publish(String topic, Publication publication);
}

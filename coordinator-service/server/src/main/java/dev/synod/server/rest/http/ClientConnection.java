package dev.synod.server.rest.http;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The connection of a request that is in service. */
public interface ClientConnection {

    /** Completes when the client has disconnected, or has ended its stream. */
    CompletableFuture<?> gone();

    /** How long the request has been in service; empty if it has waited for a change or for a slow client. */
    default OptionalLong serviceNanos() {
        return OptionalLong.empty();
    }

    /** Whether the thread that serves the request may block: an event loop may not. */
    default boolean mayWait() {
        return true;
    }

    /** Notes that the request now waits for a change, so it no longer counts among the short ones. */
    default void startWaiting() {}

    /** Notes that the wait is over. The answer is still to be sent, and the client may read it slowly. */
    default void endWaiting() {}

    /** Whether the request came so recently that it cannot be slow yet. Any thread may call this. */
    default boolean isNew() {
        return false;
    }

    /** Whether this instance now waits until the client sends or reads. Any thread may call this. */
    default boolean isAwaited() {
        return false;
    }

    /** Ends the request soon. For a client that is awaited. */
    default void disconnect() {}
}

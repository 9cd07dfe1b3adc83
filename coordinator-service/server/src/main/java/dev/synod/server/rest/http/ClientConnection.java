package dev.synod.server.rest.http;

import jakarta.servlet.http.HttpServletRequest;

/** The connection of a request that is in service. */
public interface ClientConnection {

    /** The request attribute that holds the connection. */
    String ATTRIBUTE = ClientConnection.class.getName();

    /** Whether the client has disconnected. Only the thread that serves the request may call this. */
    boolean isGone();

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

    /** Whether this instance still waits for the body, and the client's time for it is over. */
    default boolean isLate() {
        return false;
    }

    /** Ends the request soon, in the thread that serves it. For a client that is awaited. */
    default void disconnect() {}

    /** Whether {@link #disconnect} ended this request. Only the thread that serves it may call this. */
    default boolean isDisconnected() {
        return false;
    }

    /** The connection of a request. Without {@code WatchedProtocol} it never reports that the client has gone. */
    static ClientConnection of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof ClientConnection connection ? connection : () -> false;
    }
}

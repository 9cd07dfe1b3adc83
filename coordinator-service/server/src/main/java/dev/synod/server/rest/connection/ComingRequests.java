package dev.synod.server.rest.connection;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Counts the connections whose thread has not begun yet. Their requests have no place so far, but will soon take one.
 * Any thread may use this.
 */
final class ComingRequests {

    /** What has been read of a connection's request. */
    enum Kind {
        /** Nothing, or nothing usual. It needs no place, perhaps for ever. */
        UNKNOWN,
        WHOLE,
        /** The header, and the beginning of a body that is too large for the connection's buffer. */
        LARGE
    }

    /** @param hasReturned whether the {@link RequestLoop} gave it back. Then it must not join the loop's queue again */
    record Coming(Kind kind, boolean hasReturned) {}

    private final Map<SocketWrapperBase<?>, Coming> all = new ConcurrentHashMap<>();
    private final AtomicInteger whole = new AtomicInteger();
    private final AtomicInteger large = new AtomicInteger();
    private final AtomicInteger returned = new AtomicInteger();

    /** Does nothing if the connection is closed. */
    void add(SocketWrapperBase<?> socket, Coming coming) {
        count(coming, 1);
        var before = all.put(socket, coming);
        if (before != null) {
            count(before, -1);
        }
        if (socket.isClosed()) { // perhaps before these lines, so nobody else removes it
            remove(socket);
        }
    }

    /** Called when the thread begins, or the connection is closed. Returns whether its request has returned. */
    boolean remove(SocketWrapperBase<?> socket) {
        var coming = all.remove(socket);
        if (coming == null) {
            return false;
        }
        count(coming, -1);
        return coming.hasReturned();
    }

    private void count(Coming coming, int change) {
        if (coming.kind() != Kind.UNKNOWN) {
            (coming.kind() == Kind.WHOLE ? whole : large).addAndGet(change);
        }
        if (coming.hasReturned()) {
            returned.addAndGet(change);
        }
    }

    int size() {
        return all.size();
    }

    int whole() {
        return whole.get();
    }

    int large() {
        return large.get();
    }

    int returned() {
        return returned.get();
    }
}

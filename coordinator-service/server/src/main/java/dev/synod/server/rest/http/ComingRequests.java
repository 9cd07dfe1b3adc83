package dev.synod.server.rest.http;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Counts the connections whose thread has not begun yet. Their requests have no place so far, but will soon take one.
 * Any thread may use this.
 */
final class ComingRequests {

    /**
     * What is known of a connection's request.
     *
     * @param isWhole whether all of it has arrived. Otherwise it needs no place, perhaps for ever
     * @param hasReturned whether the {@link RequestLoop} gave it back. Then it must not join the loop's queue again
     */
    record Coming(boolean isWhole, boolean hasReturned) {}

    private final Map<SocketWrapperBase<?>, Coming> all = new ConcurrentHashMap<>();
    private final AtomicInteger whole = new AtomicInteger();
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
        if (coming.isWhole()) {
            whole.addAndGet(change);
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

    int returned() {
        return returned.get();
    }
}

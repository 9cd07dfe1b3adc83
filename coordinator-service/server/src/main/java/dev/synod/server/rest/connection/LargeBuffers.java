package dev.synod.server.rest.connection;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Enlarges the buffers of a limited number of connections, until they close. A request must fit into its buffer to be
 * one of the {@link DirectRequests}, and an answer takes a system call each time its buffer is full.
 */
final class LargeBuffers {

    /** No larger than Tomcat's limit for a header. */
    static final int BYTES = 16 << 10;

    private final Set<SocketWrapperBase<?>> enlarged = ConcurrentHashMap.newKeySet();
    private final int most;

    LargeBuffers(int most) {
        this.most = most;
    }

    /** Returns whether the buffers have grown. With TLS, they are large anyway. Only for the connection's owner. */
    boolean enlarge(SocketWrapperBase<?> socket) {
        var buffers = socket.getSocketBufferHandler();
        if (buffers.getReadBuffer().capacity() >= BYTES || !add(socket)) {
            return false;
        }
        buffers.expand(BYTES);
        if (socket.isClosed()) { // perhaps before it was added, so nobody else removes it
            remove(socket);
        }
        return true;
    }

    private synchronized boolean add(SocketWrapperBase<?> socket) {
        return enlarged.size() < most && enlarged.add(socket);
    }

    /** Called when the connection is closed. */
    void remove(SocketWrapperBase<?> socket) {
        enlarged.remove(socket);
    }
}

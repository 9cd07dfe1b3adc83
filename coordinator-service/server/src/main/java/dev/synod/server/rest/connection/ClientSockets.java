package dev.synod.server.rest.connection;

import java.io.IOException;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SecureNioChannel;

/** Reads from a client's connection into its buffer, with or without TLS. Never blocks. */
final class ClientSockets {

    private ClientSockets() {}

    static boolean hasTls(NioSocketWrapper socket) {
        return socket.getSocket() instanceof SecureNioChannel;
    }

    /**
     * Adds what has arrived to the buffer. With TLS, it must have less than {@link WatchedProtocol#SOCKET_BUFFER}.
     *
     * @return false if the client has ended its stream
     */
    private static boolean read(NioSocketWrapper socket) throws IOException {
        var buffers = socket.getSocketBufferHandler();
        buffers.configureReadBufferForWrite();
        if (buffers.getReadBuffer().position() > 0 && socket.getSocket() instanceof SecureNioChannel secure) {
            // Tomcat expects an empty buffer. It would try for ever to decrypt a record that does not fit.
            int record = secure.getSslEngine().getSession().getApplicationBufferSize();
            buffers.expand(WatchedProtocol.SOCKET_BUFFER + record);
        }
        return socket.getSocket().read(buffers.getReadBuffer()) >= 0;
    }

    /** As {@link #read}, but reads on if a full buffer can be enlarged. */
    static boolean readRequest(NioSocketWrapper socket, LargeBuffers large) throws IOException {
        if (!read(socket)) {
            return false;
        }
        boolean isFull = !socket.getSocketBufferHandler().getReadBuffer().hasRemaining();
        return !(isFull && large.enlarge(socket)) || read(socket);
    }

    /**
     * Adds what has arrived to the buffer, unless that is full.
     *
     * @return false if the client has ended its stream
     */
    static boolean readAhead(NioSocketWrapper socket) throws IOException {
        var buffers = socket.getSocketBufferHandler();
        buffers.configureReadBufferForWrite();
        return buffers.getReadBuffer().position() >= WatchedProtocol.SOCKET_BUFFER || read(socket);
    }

    /**
     * Moves to an empty buffer what TLS has read of a next request. No selector would report that.
     *
     * @return false if the client has gone
     */
    static boolean decryptRest(NioSocketWrapper socket) {
        try {
            return !hasTls(socket) || !socket.getSocketBufferHandler().isReadBufferEmpty() || read(socket);
        } catch (IOException gone) {
            return false;
        }
    }
}

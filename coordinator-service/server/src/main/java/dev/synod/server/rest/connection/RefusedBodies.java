package dev.synod.server.rest.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Drops the bodies of refused requests as they arrive, without a thread for each. The client then sees the refusal, and
 * can go on with its connection. The caller must have the connection's lock.
 */
final class RefusedBodies {

    /** Nobody reads what this buffer gets, so all threads can share its memory. */
    private final ByteBuffer sink = ByteBuffer.allocateDirect(64 << 10);

    private final Map<SocketWrapperBase<?>, Rest> rests = new ConcurrentHashMap<>();
    private final Duration within;

    /** @param endsAt when the connection is closed if bytes are still missing, by {@link System#currentTimeMillis} */
    private record Rest(int bytes, long endsAt) {}

    /** @param within how long a client may take for the rest of a body */
    RefusedBodies(Duration within) {
        this.within = within;
    }

    /** Notes that the next bytes of the connection are the rest of a refused body. */
    void add(SocketWrapperBase<?> socket, int bytes) {
        put(socket, new Rest(bytes, System.currentTimeMillis() + within.toMillis()));
    }

    private void put(SocketWrapperBase<?> socket, Rest rest) {
        rests.put(socket, rest);
        if (socket.isClosed()) { // perhaps before these lines, so nobody else removes it
            remove(socket);
        }
    }

    boolean has(SocketWrapperBase<?> socket) {
        return rests.containsKey(socket);
    }

    /** Called when the connection is closed. */
    void remove(SocketWrapperBase<?> socket) {
        rests.remove(socket);
    }

    /**
     * Drops what has arrived of the body. Closes the connection if its client has gone or is too slow.
     *
     * @return whether more must arrive. The connection then waits for it
     */
    boolean drop(NioSocketWrapper socket) {
        var rest = rests.remove(socket);
        if (rest == null) {
            return false;
        }
        int missing = read(socket, rest.bytes());
        long millis = rest.endsAt() - System.currentTimeMillis();
        if (missing > 0 && millis > 0) {
            put(socket, new Rest(missing, rest.endsAt()));
            socket.updateLastRead();
            socket.setReadTimeout(millis);
            socket.registerReadInterest();
            return true;
        }
        if (missing != 0) {
            socket.close();
        }
        return false;
    }

    /** Returns how many of these bytes have not arrived yet; -1 if the client has gone. */
    private int read(NioSocketWrapper socket, int bytes) {
        int missing = bytes;
        try {
            while (missing > 0) {
                int read = socket.getSocket().read(sink.slice(0, Math.min(missing, sink.capacity())));
                if (read <= 0) {
                    return read == 0 ? missing : -1;
                }
                missing -= read;
            }
            return 0;
        } catch (IOException gone) {
            return -1;
        }
    }
}

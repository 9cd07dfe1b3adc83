package dev.synod.server.tls;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Limits the heap that the unfinished handshakes of one port take. The JDK keeps all that it has parsed, and a stranger
 * can send thousands of tiny key shares or names. The largest handshake makes room. Any thread may call this class.
 *
 * @param <C> a connection
 */
public final class HandshakeMemory<C> {

    /** The most that was measured: 1 MB for a message of 32 KB. */
    private static final int HEAP_PER_BYTE = 32;

    private final Map<C, Long> received = new LinkedHashMap<>();
    private final long most;
    private long total;

    /** Allows an eighth of the heap. */
    public HandshakeMemory() {
        this(Runtime.getRuntime().maxMemory() / 8 / HEAP_PER_BYTE);
    }

    HandshakeMemory(long most) {
        this.most = most;
    }

    /** Counts bytes of a handshake. Returns the connection that the caller must close, which may be this one. */
    public synchronized Optional<C> add(C connection, long bytes) {
        received.merge(connection, bytes, Long::sum);
        total += bytes;
        if (total <= most) {
            return Optional.empty();
        }
        var largest = Collections.max(received.entrySet(), Map.Entry.comparingByValue()).getKey();
        remove(largest); // it has at least as many bytes as were added
        return Optional.of(largest);
    }

    /** Forgets a handshake that has succeeded or failed. */
    public synchronized void remove(C connection) {
        total -= Objects.requireNonNullElse(received.remove(connection), 0L);
    }
}

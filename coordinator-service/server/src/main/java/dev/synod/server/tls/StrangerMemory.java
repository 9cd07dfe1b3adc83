package dev.synod.server.tls;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Limits the heap that the unfinished handshakes of one port take, or its unfinished requests. The JDK keeps all that
 * it has parsed, and a stranger can send thousands of tiny key shares or names. Large and old ones make room. Any
 * thread may call this.
 *
 * @param <C> a connection
 */
public final class StrangerMemory<C> {

    /** 1 MB for a hostile message of 32 KB. The worst that was measured took 57. */
    private static final int HEAP_PER_BYTE = 32;

    private final SequencedMap<C, Long> received = new LinkedHashMap<>();
    private final long most;
    private long total;

    /** Allows an eighth of the heap, or nearly a quarter for the worst messages. */
    public StrangerMemory() {
        this(Runtime.getRuntime().maxMemory() / 8 / HEAP_PER_BYTE);
    }

    StrangerMemory(long most) {
        this.most = most;
    }

    /** Counts bytes of a handshake. Returns the connections that the caller must close, which may include this one. */
    public synchronized List<C> add(C connection, long bytes) {
        received.merge(connection, bytes, Long::sum);
        total += bytes;
        var closed = new ArrayList<C>();
        while (total > most) {
            closed.add(costliest());
            remove(closed.getLast());
        }
        return closed;
    }

    /** As {@link #add}, for something of which the caller knows how much heap it takes in all. */
    public synchronized List<C> set(C connection, long heap) {
        return add(connection, heap / HEAP_PER_BYTE - received.getOrDefault(connection, 0L));
    }

    /**
     * By size times age, counted in later handshakes. By size alone, many small ones that stall would keep out all
     * larger ones. By age alone, a few large ones would close all others.
     */
    private C costliest() {
        var found = received.firstEntry().getKey();
        long highest = 0;
        long age = received.size();
        for (var handshake : received.entrySet()) {
            long cost = handshake.getValue() * age--;
            if (cost > highest) {
                highest = cost;
                found = handshake.getKey();
            }
        }
        return found;
    }

    /** Forgets a handshake that has succeeded or failed. */
    public synchronized void remove(C connection) {
        total -= Objects.requireNonNullElse(received.remove(connection), 0L);
    }
}

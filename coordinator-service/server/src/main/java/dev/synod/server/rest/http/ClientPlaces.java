package dev.synod.server.rest.http;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A limited number of places for clients. If all are taken, a client that keeps this instance waiting gives up its
 * place to the next: the one that came first.
 *
 * <p>So clients that send or read slowly, or not at all, keep others out only briefly, however many they are.
 *
 * <p>There is no lock: if thousands of virtual threads waited for it, each would keep the memory of its request.
 */
public final class ClientPlaces {

    /** A search through so many clients costs less than a refusal. */
    private static final int SHORT_SEARCH = 16;

    private static final Duration BETWEEN_LONG_SEARCHES = Duration.ofMillis(100);

    private final LongSupplier nanos;
    private final AtomicLong numbers = new AtomicLong();
    /** The clients in the order in which they came. */
    private final Map<Long, ClientConnection> clients = new ConcurrentSkipListMap<>();

    private final Map<ClientConnection, Long> places = new ConcurrentHashMap<>();
    private final AtomicInteger taken = new AtomicInteger();
    /** How many were disconnected, and have not noticed yet. They still need memory. */
    private final AtomicInteger leaving = new AtomicInteger();

    private volatile long nextSearch;

    public ClientPlaces() {
        this(System::nanoTime);
    }

    ClientPlaces(LongSupplier nanos) {
        this.nanos = nanos;
        nextSearch = nanos.getAsLong();
    }

    /** Takes a place, if fewer than {@code most} are taken or one becomes free. */
    public boolean enter(ClientConnection client, int most) {
        if (taken.incrementAndGet() > most && (leaving.get() > most / 4 || !makeRoom())) {
            taken.decrementAndGet();
            return false;
        }
        long number = numbers.incrementAndGet();
        places.put(client, number);
        clients.put(number, client);
        return true;
    }

    public int taken() {
        return taken.get();
    }

    public void leave(ClientConnection client) {
        Long number = places.remove(client);
        if (number != null) {
            (clients.remove(number) == null ? leaving : taken).decrementAndGet();
        }
    }

    /**
     * Disconnects the first client that keeps this instance waiting; false if it finds none.
     *
     * <p>Each refused request calls this. So it ends at the first new client. But if the node hardly answers, none is
     * new. After a long search without a result, it therefore finds none for a moment.
     */
    public boolean makeRoom() {
        if (nanos.getAsLong() - nextSearch < 0) {
            return false;
        }
        int searched = 0;
        for (var next : clients.entrySet()) {
            if (next.getValue().isNew()) {
                break;
            }
            if (next.getValue().isAwaited() && disconnect(next.getKey())) {
                return true;
            }
            searched++;
        }
        if (searched > SHORT_SEARCH) {
            nextSearch = nanos.getAsLong() + BETWEEN_LONG_SEARCHES.toNanos();
        }
        return false;
    }

    /** Returns false if that client has left meanwhile. */
    private boolean disconnect(long number) {
        var client = clients.remove(number);
        if (client == null) {
            return false;
        }
        leaving.incrementAndGet();
        taken.decrementAndGet();
        client.disconnect();
        return true;
    }
}

package dev.synod.server.rest.http;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A limited number of places for clients. If all are taken, a client that keeps this instance waiting gives up its
 * place to the next: the one that came first.
 *
 * <p>So clients that send or read slowly, or not at all, never keep others out, however many they are.
 *
 * <p>There is no lock: if thousands of virtual threads waited for it, each would keep the memory of its request.
 */
public final class ClientPlaces {

    private final AtomicLong numbers = new AtomicLong();
    /** The clients in the order in which they came. */
    private final NavigableMap<Long, ClientConnection> clients = new ConcurrentSkipListMap<>();

    private final Map<ClientConnection, Long> places = new ConcurrentHashMap<>();
    private final AtomicInteger taken = new AtomicInteger();
    /** How many were disconnected, and have not noticed yet. They still need memory. */
    private final AtomicInteger leaving = new AtomicInteger();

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

    /** Disconnects the first client that keeps this instance waiting; false if there is none. */
    public boolean makeRoom() {
        return disconnect(ClientConnection::isAwaited, 1) > 0;
    }

    /** Disconnects all clients that are late. */
    public void disconnectLate() {
        disconnect(ClientConnection::isLate, Integer.MAX_VALUE);
    }

    /** Each refused request calls this, so it does not look at those that came after the first new one. */
    private int disconnect(Predicate<ClientConnection> which, int most) {
        int disconnected = 0;
        for (var next = clients.firstEntry(); next != null; next = clients.higherEntry(next.getKey())) {
            var client = next.getValue();
            if (disconnected == most || client.isNew()) {
                break;
            }
            if (which.test(client) && clients.remove(next.getKey()) != null) {
                leaving.incrementAndGet();
                taken.decrementAndGet();
                client.disconnect();
                disconnected++;
            }
        }
        return disconnected;
    }
}

package dev.synod.server.rest.http;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A limited amount of something, for which requests wait in turn. A slow client must leave it to the next. */
public final class ClientRoom {

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Semaphore free;
    private final ClientPlaces clients = new ClientPlaces();

    public ClientRoom(int size) {
        free = new Semaphore(size, true);
    }

    /** Waits for room, for up to 2 s. If there is none after the first, the first client that is slow must leave. */
    public boolean enter(ClientConnection client, int amount) {
        return enterIfFree(client, amount) || (clients.makeRoom() && enterIfFree(client, amount));
    }

    /** Waits for room, for up to 1 s. Nobody must leave. */
    public boolean enterIfFree(ClientConnection client, int amount) {
        try {
            return free.tryAcquire(amount, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    && clients.enter(client, Integer.MAX_VALUE);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void leave(ClientConnection client, int amount) {
        clients.leave(client);
        free.release(amount);
    }
}

package dev.synod.client.rest;

import dev.synod.api.http.HttpConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The idle connections to all coordinators, of each the one used last first. After a change of certificates, new
 * requests use new connections; running requests finish on the old ones.
 */
final class ConnectionPool {

    /** A server closes connections that are idle for longer. */
    private static final long LONGEST_IDLE = Duration.ofSeconds(15).toNanos();

    private final RestSettings settings;

    /** Not lock-free: each rare race in such a queue made the JVM compile the whole way of a request again. */
    private final Map<URI, ArrayDeque<Pooled>> idle = new HashMap<>();

    /** @param since when it became idle */
    record Pooled(URI address, HttpConnection connection, Optional<SSLContext> context, long since) {}

    ConnectionPool(RestSettings settings) {
        this.settings = settings;
    }

    /** Returns a connection for one request. */
    Pooled take(URI address) {
        var context = settings.access().context().get();
        for (var pooled = newest(address); pooled != null; pooled = newest(address)) {
            if (pooled.context().equals(context)) {
                return pooled;
            }
            pooled.connection().close();
        }
        return new Pooled(address, new HttpConnection(address, context, settings.connectTimeout()), context, 0);
    }

    synchronized boolean hasIdle(URI address) {
        return !idleAt(address).isEmpty();
    }

    private synchronized @Nullable Pooled newest(URI address) {
        return idleAt(address).pollFirst();
    }

    private ArrayDeque<Pooled> idleAt(URI address) {
        return idle.computeIfAbsent(address, first -> new ArrayDeque<>());
    }

    /** Takes a connection back after an answer, and closes those that nobody has needed for long. */
    synchronized void giveBack(Pooled used) {
        long now = System.nanoTime();
        idleAt(used.address()).addFirst(new Pooled(used.address(), used.connection(), used.context(), now));
        closeIdleSince(now - LONGEST_IDLE);
    }

    /** Closes all idle connections. A later request makes new ones. */
    synchronized void close() {
        closeIdleSince(System.nanoTime());
    }

    /**
     * Closes the connections to this address that were idle while a request got no answer for so long. Their peer may
     * have vanished too, as a machine behind a load balancer does. Each would then cost another request its time.
     */
    synchronized void timedOut(URI address, Duration after) {
        closeIdleSince(System.nanoTime() - after.toNanos(), idleAt(address));
    }

    private void closeIdleSince(long latest) {
        for (var connections : idle.values()) {
            closeIdleSince(latest, connections);
        }
    }

    private static void closeIdleSince(long latest, ArrayDeque<Pooled> connections) {
        while (!connections.isEmpty() && connections.getLast().since() - latest <= 0) {
            connections.removeLast().connection().close();
        }
    }
}

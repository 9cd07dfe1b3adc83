package dev.synod.client.rest;

import dev.synod.client.SynodException;
import dev.synod.client.internal.http.AddressOrder;
import dev.synod.client.internal.http.HttpConnection;
import java.net.URI;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolEntry;
import org.apache.hc.core5.pool.StrictConnPool;
import org.apache.hc.core5.util.TimeValue;

/**
 * The connections to one endpoint, in a pool of Apache HttpCore that gives the one used last first. They may lead to
 * different nodes: the endpoint may be a load balancer, or a name with several addresses.
 *
 * <p>After a change of certificates, new requests use new connections; running requests finish on the old ones.
 */
final class Connections {

    /** A server closes connections that are idle for longer. */
    private static final TimeValue LONGEST_IDLE = TimeValue.ofSeconds(15);

    private final URI address;
    private final RestSettings settings;
    private final AddressOrder order = new AddressOrder();
    private final StrictConnPool<URI, HttpConnection> pool = new StrictConnPool<>(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** @param since when its request began, as {@link System#nanoTime} */
    record Taken(PoolEntry<URI, HttpConnection> entry, HttpConnection connection, long since) {}

    Connections(URI address, RestSettings settings) {
        this.address = address;
        this.settings = settings;
    }

    /** Returns a connection for one request. Give it back afterwards. */
    Taken take() {
        var context = settings.access().context().get();
        try {
            var entry = pool.lease(address, context).get();
            if (!entry.hasConnection()) {
                entry.assignConnection(new HttpConnection(address, context, settings.connectTimeout(), order));
                entry.updateState(context);
            }
            return new Taken(entry, entry.getConnection(), System.nanoTime());
        } catch (InterruptedException | CancellationException interrupted) {
            Thread.currentThread().interrupt();
            throw new SynodException.Unavailable("interrupted while waiting");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a pool without a limit has no connection", impossible);
        }
    }

    void giveBack(Taken taken, boolean isReusable) {
        taken.entry().updateExpiry(LONGEST_IDLE);
        pool.release(taken.entry(), isReusable);
    }

    boolean hasIdle() {
        return pool.getStats(address).getAvailable() > 0;
    }

    /**
     * Keeps further requests from the node that has refused this request, or does not answer it. Any idle connection
     * may lead to that node too, unless it has had an answer meanwhile.
     */
    void leave(Taken failed) {
        avoid(failed);
        pool.enumAvailable(entry -> {
            if (entry.getConnection().answeredAt() - failed.since() < 0) {
                entry.discardConnection(CloseMode.IMMEDIATE);
            }
        });
    }

    /** Lets new connections try the other addresses of the host first. */
    void avoid(Taken failed) {
        failed.connection().peer().ifPresent(order::avoid);
    }

    /** Closes the connections that nobody has needed for long. */
    void closeUnused() {
        pool.closeExpired();
    }

    /** Closes all idle connections. A later request makes new ones. */
    void closeIdle() {
        pool.enumAvailable(entry -> entry.discardConnection(CloseMode.IMMEDIATE));
    }
}

package dev.synod.server.security;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/**
 * Decides when Spring Security fetches the issuer's keys. By default it does so every five minutes, and for each JWT
 * with an unknown key, which anybody can forge. The decoder keeps the keys itself, so this cache stores nothing.
 */
final class IssuerKeys extends ConcurrentMapCache {

    private static final Duration KEPT_FOR = Duration.ofSeconds(30);
    private static final Duration KEPT_IN_OUTAGE = Duration.ofMinutes(5);

    private final LongSupplier nanos;
    private final IssuerFetch fetch;
    private volatile long succeeded;
    private boolean lacksKey;

    IssuerKeys(LongSupplier nanos) {
        super("issuer-keys");
        this.nanos = nanos;
        fetch = new IssuerFetch(nanos);
        succeeded = nanos.getAsLong() - KEPT_IN_OUTAGE.toNanos();
    }

    /** The decoder calls this if a JWT names an unknown key, and then {@code get}, both under its lock. */
    @Override
    public synchronized boolean invalidate() {
        lacksKey = true;
        return true;
    }

    @Override
    public synchronized <T> @Nullable T get(Object address, Callable<T> loader) {
        boolean needsNewKeys = lacksKey || left(KEPT_IN_OUTAGE) <= 0;
        lacksKey = false;
        if (needsNewKeys || left(KEPT_FOR) <= 0) {
            long now = nanos.getAsLong();
            var failure = fetch.attempt(() -> {
                var keys = loader.call();
                succeeded = now;
                return keys;
            });
            if (failure.isPresent() && needsNewKeys) {
                throw new ValueRetrievalException(address, loader, failure.get());
            }
        }
        return null;
    }

    private long left(Duration time) {
        return time.toNanos() - (nanos.getAsLong() - succeeded);
    }
}

package dev.synod.server.security;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.util.concurrent.FutureUtils;

/**
 * Decides when Spring Security fetches the issuer's keys. By default it does so every five minutes, and for each JWT
 * with an unknown key, which anybody can forge. The decoder keeps the keys itself, so this cache stores nothing.
 */
final class IssuerKeys extends ConcurrentMapCache {

    private static final Duration KEPT_FOR = Duration.ofSeconds(30);
    private static final Duration KEPT_IN_OUTAGE = Duration.ofMinutes(5);
    private static final Duration BETWEEN_FETCHES = Duration.ofSeconds(1);

    /** After this time a fetch goes on, but no request waits for it. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final LongSupplier nanos;
    private CompletableFuture<?> fetch = CompletableFuture.completedFuture("");
    private long begun;
    private volatile long succeeded;
    private boolean lacksKey;

    IssuerKeys(LongSupplier nanos) {
        super("issuer-keys");
        this.nanos = nanos;
        begun = nanos.getAsLong() - KEPT_IN_OUTAGE.toNanos();
        succeeded = begun;
    }

    /** The decoder calls this if a JWT names an unknown key, and then {@code get}, both under its lock. */
    @Override
    public synchronized boolean invalidate() {
        lacksKey = true;
        return true;
    }

    @Override
    public synchronized <T> @Nullable T get(Object address, Callable<T> loader) {
        boolean needsNewKeys = lacksKey || left(KEPT_IN_OUTAGE, succeeded) <= 0;
        lacksKey = false;
        if (needsNewKeys || left(KEPT_FOR, succeeded) <= 0) {
            if (fetch.isDone() && left(BETWEEN_FETCHES, begun) <= 0) {
                begin(loader);
            }
            var failure = awaitFetch();
            if (failure.isPresent() && needsNewKeys) {
                throw new ValueRetrievalException(address, loader, failure.get());
            }
        }
        return null;
    }

    private void begin(Callable<?> loader) {
        long now = nanos.getAsLong();
        begun = now;
        fetch = FutureUtils.callAsync(loader, Thread::startVirtualThread).thenRun(() -> succeeded = now);
    }

    /** Returns why the last fetch has not succeeded. */
    private Optional<Exception> awaitFetch() {
        try {
            fetch.get(left(PATIENCE, begun), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (TimeoutException late) {
            return Optional.of(new TimeoutException("the issuer did not answer in " + PATIENCE.toSeconds() + " s"));
        } catch (ExecutionException failed) {
            return Optional.of(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of(interrupted);
        }
    }

    private long left(Duration time, long since) {
        return time.toNanos() - (nanos.getAsLong() - since);
    }
}

package dev.synod.server.security;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.springframework.util.concurrent.FutureUtils;

/** A request to the issuer of JWTs that all callers share. One runs at a time, and at most one begins in a second. */
final class IssuerFetch {

    private static final Duration BETWEEN_FETCHES = Duration.ofSeconds(1);

    /** After this time a fetch goes on, but no request waits for it. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final LongSupplier nanos;
    private CompletableFuture<?> fetch = CompletableFuture.completedFuture("");
    private long begun;

    IssuerFetch(LongSupplier nanos) {
        this.nanos = nanos;
        begun = nanos.getAsLong() - BETWEEN_FETCHES.toNanos();
    }

    /** Begins a fetch if it may, and waits for the last one. Returns why that has not succeeded. */
    synchronized Optional<Exception> attempt(Callable<?> loader) {
        if (fetch.isDone() && left(BETWEEN_FETCHES) <= 0) {
            begun = nanos.getAsLong();
            fetch = FutureUtils.callAsync(loader, Thread::startVirtualThread);
        }
        try {
            fetch.get(left(PATIENCE), TimeUnit.NANOSECONDS);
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

    private long left(Duration time) {
        return time.toNanos() - (nanos.getAsLong() - begun);
    }
}

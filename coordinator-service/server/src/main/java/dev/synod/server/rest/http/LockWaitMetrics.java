package dev.synod.server.rest.http;

import dev.synod.service.Deferred;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter;
import dev.synod.service.Result;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** Counts the requests that wait here for a lock, and measures how long the successful ones waited. */
public final class LockWaitMetrics {

    private static final Duration[] BOUNDS = {
        Duration.ofMillis(10),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(15),
        Duration.ofSeconds(60)
    };

    private final AtomicInteger waiting = new AtomicInteger();
    private final Timer granted;

    public LockWaitMetrics(MeterRegistry registry) {
        Gauge.builder("synod.locks.waiting", waiting, AtomicInteger::get)
                .description("requests waiting at this instance for a lock")
                .register(registry);
        granted = Timer.builder("synod.locks.wait")
                .description("how long requests waited until they got a lock")
                .serviceLevelObjectives(BOUNDS)
                .register(registry);
    }

    /** Counts the request while it waits. If it gets the lock, records how long it waited. */
    public <T> Deferred<Result<T>> measure(
            RequestContext request, Function<RequestContext, Deferred<Result<T>>> acquire, Predicate<T> isHeld) {
        var waiter = new CountedWaiter(request.waiter());
        var counted = new RequestContext(
                request.known(), request.consistency(), waiter, request.topics(), request.requester());
        return acquire.apply(counted).map(result -> {
            if (waiter.begun != 0 && result instanceof Result.Ok<T> ok && isHeld.test(ok.body())) {
                granted.record(Duration.ofNanos(waiter.nanos() - waiter.begun));
            }
            return result;
        });
    }

    private final class CountedWaiter implements RequestWaiter {

        private final RequestWaiter waiter;

        /** When the wait began; 0 if the request did not wait. */
        private long begun;

        private CountedWaiter(RequestWaiter waiter) {
            this.waiter = waiter;
        }

        @Override
        public long nanos() {
            return waiter.nanos();
        }

        @Override
        public Duration limit(Duration within) {
            return waiter.limit(within);
        }

        @Override
        public <T> T join(CompletableFuture<T> answer) {
            return waiter.join(answer);
        }

        @Override
        public boolean enter() {
            if (!waiter.enter()) {
                return false;
            }
            begun = waiter.nanos();
            waiting.incrementAndGet();
            return true;
        }

        @Override
        public void leave() {
            waiting.decrementAndGet();
            waiter.leave();
        }

        @Override
        public <T> Waited<T> await(CompletableFuture<T> change) {
            return waiter.await(change);
        }
    }
}

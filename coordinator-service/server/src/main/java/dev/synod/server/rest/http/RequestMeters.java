package dev.synod.server.rest.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Counts all requests by endpoint and status, also those that reached no endpoint, and measures how long those take
 * that need not wait for a change. It needs one map look-up per request; Spring's observation costs much more.
 */
public final class RequestMeters {

    /** The status of a request with a stale fencing token. */
    private static final int REFUSED = 412;

    /** A client can send any text as the method, so all unknown ones count as "other". */
    private static final Map<String, String> METHODS =
            Map.of("GET", "GET", "PUT", "PUT", "POST", "POST", "DELETE", "DELETE", "HEAD", "HEAD");

    private static final Duration[] BOUNDS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Counter refusals;
    private final Map<Answered, Meters> meters = new ConcurrentHashMap<>();

    private record Answered(String method, String endpoint, int status) {}

    /** @param time the same for each status */
    private record Meters(Counter requests, Timer time) {}

    public RequestMeters(MeterRegistry registry) {
        this.registry = registry;
        refusals = Counter.builder("synod.fencing.refused")
                .description("requests refused because of a stale fencing token")
                .register(registry);
    }

    /**
     * Counts a request that has just been answered, and returns the method under which it counts.
     *
     * @param endpoint the pattern of its path
     */
    String answered(RestRequest request, String endpoint, int status) {
        var method = METHODS.getOrDefault(request.method(), "other");
        var counted = meters.computeIfAbsent(new Answered(method, endpoint, status), this::register);
        counted.requests().increment();
        if (status == REFUSED) {
            refusals.increment();
        }
        request.connection().serviceNanos().ifPresent(nanos -> counted.time().record(nanos, TimeUnit.NANOSECONDS));
        return method;
    }

    private Meters register(Answered answered) {
        var tags = Tags.of("method", answered.method(), "endpoint", answered.endpoint());
        return new Meters(
                Counter.builder("synod.http.requests")
                        .description("answered requests, by endpoint and status")
                        .tags(tags.and("status", Integer.toString(answered.status())))
                        .register(registry),
                Timer.builder("synod.http.request")
                        .description("how long requests took that did not wait for a change")
                        .tags(tags)
                        .serviceLevelObjectives(BOUNDS)
                        .register(registry));
    }
}

package dev.synod.server.rest.connection;

import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.http.ApiPaths;
import dev.synod.server.rest.http.ClientConnection;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Counts all requests by endpoint and status, also those that reached no endpoint, and measures how long those take
 * that need not wait for a change. It needs one map look-up per request; Spring's observation costs much more.
 */
public final class RequestMeters extends ValveBase {

    /** The status of a request with a stale fencing token. */
    private static final int REFUSED = 412;

    private static final String NO_ENDPOINT = "none";

    /** A client can send any text as the method, so all unknown ones count as "other". */
    private static final Map<String, String> METHODS =
            Map.of("GET", "GET", "PUT", "PUT", "POST", "POST", "DELETE", "DELETE", "HEAD", "HEAD");

    private static final Duration[] BOUNDS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Tracing tracing;
    private final Counter refusals;
    private final Map<Answered, Meters> meters = new ConcurrentHashMap<>();

    private record Answered(String method, Object endpoint, int status) {}

    /** @param time the same for each status */
    private record Meters(Counter requests, Timer time) {}

    public RequestMeters(MeterRegistry registry, Tracing tracing) {
        super(true);
        this.registry = registry;
        this.tracing = tracing;
        refusals = Counter.builder("synod.fencing.refused")
                .description("requests refused because of a stale fencing token")
                .register(registry);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        var span = ApiPaths.isOfApi(request) ? tracing.begin(request) : Tracing.RequestSpan.NONE;
        try (var _ = span.makeCurrent()) {
            getNext().invoke(request, response);
        } finally {
            var matched = request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
            var endpoint = Objects.requireNonNullElse(matched, NO_ENDPOINT);
            var method = METHODS.getOrDefault(Objects.requireNonNullElse(request.getMethod(), ""), "other");
            answered(method, endpoint, response.getStatus(), ClientConnection.of(request));
            span.end(method, endpoint, response.getStatus());
        }
    }

    /**
     * Counts a request that has just been answered.
     *
     * @param endpoint the pattern of its path
     */
    void answered(String method, Object endpoint, int status, ClientConnection connection) {
        var counted = meters.computeIfAbsent(new Answered(method, endpoint, status), this::register);
        counted.requests().increment();
        if (status == REFUSED) {
            refusals.increment();
        }
        // A request that was refused unread has no connection here, and the time of a long poll says nothing.
        if (connection instanceof ServedConnection served && served.hasServiceTime()) {
            counted.time().record(System.nanoTime() - served.began(), TimeUnit.NANOSECONDS);
        }
    }

    private Meters register(Answered answered) {
        var tags = Tags.of("method", answered.method(), "endpoint", answered.endpoint().toString());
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

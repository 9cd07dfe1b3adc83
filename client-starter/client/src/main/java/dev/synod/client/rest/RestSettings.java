package dev.synod.client.rest;

import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * Addresses of the coordinators, timeouts and credentials.
 *
 * @param endpoints coordinators of one cluster, the preferred one first
 * @param connectTimeout how long it may take to connect
 * @param answerTimeout how long an answer may take beyond the request's own wait; a coordinator reports a failure after
 *     5 s
 * @param keepAliveTimeout as {@code answerTimeout}, but for keep-alives: shorter, so that another coordinator can still
 *     answer in time
 * @param patience how long a request without an answer is retried, beyond its own wait
 * @param access credentials
 * @param trace the trace of each request
 */
public record RestSettings(
        List<URI> endpoints,
        Duration connectTimeout,
        Duration answerTimeout,
        Duration keepAliveTimeout,
        Duration patience,
        ClientCredentials access,
        TraceHeader trace) {

    public RestSettings {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("name at least one coordinator, such as http://localhost:7171");
        }
        if (endpoints.stream().anyMatch(url -> url.getHost() == null || !isHttp(url))) {
            // Does not quote the address, which may contain a password.
            throw new IllegalArgumentException("each endpoint must be an address such as http://localhost:7171");
        }
    }

    private static boolean isHttp(URI url) {
        return "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
    }

    /** Defaults: 1 s to connect, 7 s for an answer, 2 s for a keep-alive's answer, 10 s of retries. */
    public static RestSettings of(List<URI> endpoints) {
        return new RestSettings(
                endpoints,
                Duration.ofSeconds(1),
                Duration.ofSeconds(7),
                Duration.ofSeconds(2),
                Duration.ofSeconds(10),
                ClientCredentials.PLAIN,
                TraceHeader.NONE);
    }

    public RestSettings withPatience(Duration patience) {
        return new RestSettings(endpoints, connectTimeout, answerTimeout, keepAliveTimeout, patience, access, trace);
    }

    public RestSettings withAccess(ClientCredentials access) {
        return new RestSettings(endpoints, connectTimeout, answerTimeout, keepAliveTimeout, patience, access, trace);
    }

    public RestSettings withTrace(TraceHeader trace) {
        return new RestSettings(endpoints, connectTimeout, answerTimeout, keepAliveTimeout, patience, access, trace);
    }
}

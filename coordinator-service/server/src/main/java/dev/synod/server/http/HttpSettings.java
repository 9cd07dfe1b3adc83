package dev.synod.server.http;

import java.time.Duration;
import java.util.List;

/**
 * The settings {@code synod.http.*}.
 *
 * @param maxConnections a small heap lowers it: see {@link HeapLimits}
 * @param timeout how long a client may take to begin its first request, and to take each part of an answer
 */
public record HttpSettings(int maxConnections, Duration timeout, TrustedProxies proxies) {

    public static final HttpSettings STANDARD =
            new HttpSettings(16_384, Duration.ofSeconds(10), new TrustedProxies(List.of()));
}

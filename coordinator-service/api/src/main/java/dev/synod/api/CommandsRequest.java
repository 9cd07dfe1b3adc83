package dev.synod.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Many commands in one request. Each is checked and answered as if it had come alone.
 *
 * @param commands 1 to {@link #MOST}
 */
public record CommandsRequest(Optional<List<@Nullable Item>> commands) {

    public static final String PATH = "/v1/commands";

    public static final int MOST = 64;

    /** In bytes. It also limits the answers, which a node keeps in memory until it has all. */
    public static final int LARGEST_BODY = 16 << 10;

    /**
     * A request that acquires or releases a lock, or publishes events.
     *
     * @param path with its query, encoded as in a request of its own
     * @param context its header {@code Synod-Context}; by default that of the whole request
     * @param idempotencyKey its header {@code Idempotency-Key}
     * @param traceparent its header of this name; by default that of the whole request
     */
    public record Item(
            Optional<String> method,
            Optional<String> path,
            Optional<String> context,
            Optional<String> idempotencyKey,
            Optional<String> traceparent,
            @Nullable Object body) {}
}

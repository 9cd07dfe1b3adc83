package dev.synod.api;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A session that a request opens for what it creates. If the request succeeds, the client keeps the session alive, may
 * use it for anything else, and closes it. Otherwise no session remains, or it expires: that happens if an earlier copy
 * of the request has waited, or if a hold of the session was released.
 *
 * @param process the name of the client process
 * @param ttl time to live, 1 s to 24 h; default 10 s. It begins when the first such request arrives. While a request
 *     waits for a lock, the server renews the session
 * @param metadata as for {@code POST /v1/sessions}
 * @param key 1 to 200 visible ASCII characters, chosen at random. A request with the same key, also as the {@code
 *     Idempotency-Key} of {@code POST /v1/sessions}, uses the same session as long as that is open
 */
public record SessionInRequest(
        Optional<String> process,
        Optional<String> ttl,
        Optional<Map<String, @Nullable String>> metadata,
        Optional<String> key) {}

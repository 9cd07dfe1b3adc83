package dev.synod.node.port;

import dev.synod.coordination.name.SessionId;
import java.time.Duration;

/**
 * A session that ends soon, because its client has stopped to renew it.
 *
 * @param silent time since the last keep-alive
 * @param left time until it ends
 */
public record SilentSession(SessionId session, Duration silent, Duration left) {}

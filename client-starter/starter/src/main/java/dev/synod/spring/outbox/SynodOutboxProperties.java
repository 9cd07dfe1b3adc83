package dev.synod.spring.outbox;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Settings for the outbox in the application's database.
 *
 * @param initialize When to create the tables synod_outbox and synod_outbox_topic at start-up: always, never, or
 *     embedded (only in an embedded database). By default as synod.client.fence.initialize.
 * @param waitAtMost How long a caller waits after its commit until Synod has stored its events. With 0s, the relay
 *     sends them.
 * @param relayInterval How often each instance looks for events that another has left in the outbox.
 */
@ConfigurationProperties("synod.client.outbox")
public record SynodOutboxProperties(
        @Nullable DatabaseInitializationMode initialize,
        @DefaultValue("1s") Duration waitAtMost,
        @DefaultValue("5s") Duration relayInterval) {

    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(1);

    public SynodOutboxProperties {
        if (waitAtMost.isNegative() || waitAtMost.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("synod.client.outbox.wait-at-most must be 0s to 1h, not " + waitAtMost);
        }
        if (relayInterval.compareTo(SHORTEST_INTERVAL) < 0 || relayInterval.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "synod.client.outbox.relay-interval must be 100ms to 1h, not " + relayInterval);
        }
    }
}

package dev.synod.spring.listener;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for listeners of events.
 *
 * @param cursor Where the position of each listener is stored.
 * @param commitInterval How long a busy listener begins calls before it moves its cursor in the cluster. If its
 *     instance dies, these calls are repeated, unless its cursor is in the database. With 0s, only one is, but the
 *     listener is no faster than one publishing thread.
 * @param retryDelay Delay before a failed event is delivered again. It doubles after each further failure.
 * @param longestRetryDelay Longest delay between two deliveries of a failed event.
 * @param skipAfter Number of failures after which an event is dropped, or 0 to retry forever, for listeners without
 *     attempts. Each exception of the method counts, also if a database or a service is down.
 */
@ConfigurationProperties("synod.client.listener")
public record SynodListenerProperties(
        @DefaultValue("auto") Place cursor,
        @DefaultValue("100ms") Duration commitInterval,
        @DefaultValue("1s") Duration retryDelay,
        @DefaultValue("1m") Duration longestRetryDelay,
        @DefaultValue("0") int skipAfter) {

    public SynodListenerProperties {
        if (retryDelay.isNegative() || retryDelay.isZero() || longestRetryDelay.compareTo(retryDelay) < 0) {
            throw new IllegalArgumentException("synod.client.listener.retry-delay is " + retryDelay
                    + " and longest-retry-delay is " + longestRetryDelay
                    + ". Set retry-delay to more than 0s, and longest-retry-delay to at least retry-delay");
        }
        if (commitInterval.isNegative()) {
            throw new IllegalArgumentException(
                    "synod.client.listener.commit-interval is " + commitInterval + ". Set it to 0s or more");
        }
        if (skipAfter < 0) {
            throw new IllegalArgumentException("synod.client.listener.skip-after is " + skipAfter
                    + ". Set it to a number of failures, or to 0 to retry forever");
        }
    }

    RetryPolicy retries() {
        return new RetryPolicy(retryDelay, longestRetryDelay, skipAfter);
    }

    /** Where a cursor is stored. */
    public enum Place {
        /**
         * In the database for a transactional listener, if the table synod_cursor exists and the transaction needs no
         * tenant and no options. Otherwise in the cluster.
         */
        AUTO,
        /** In the cluster. An event is delivered again if the instance dies before it has moved the cursor. */
        CLUSTER,
        /** In the application's database, in the listener's transaction. Its writes there happen exactly once. */
        DATABASE
    }
}

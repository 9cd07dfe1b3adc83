package dev.synod.client;

import java.time.Duration;
import java.util.Map;

/**
 * Settings of this process's session.
 *
 * @param process name of this process
 * @param ttl how long the cluster keeps the session without a keep-alive, at least 1 s
 * @param metadata any further information about this process, stored with the session
 * @param margin part of the TTL to subtract, from 0 to below 1. Clocks may run at different rates, and the session must
 *     end in this process before it ends in the cluster.
 * @param start what the start does if there is no session yet
 * @param patience how long the start, or a request that needs a session, waits for one
 * @param closeTimeout how long closing the session waits for Synod's answer
 */
public record SessionSettings(
        String process,
        Duration ttl,
        Map<String, String> metadata,
        double margin,
        StartPolicy start,
        Duration patience,
        Duration closeTimeout) {

    /** Sessions rely on clocks whose rates differ by less than this. It is the usual margin. */
    public static final double CLOCK_RATE_BOUND = 0.05;

    public SessionSettings {
        metadata = Map.copyOf(metadata);
        if (ttl.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("the TTL of a session is " + ttl + ", but must be at least 1s");
        }
        if (!(margin >= 0 && margin < 1)) {
            throw new IllegalArgumentException("the margin is " + margin + ", but must be from 0 to below 1");
        }
    }

    /** Start policy {@code LAZY}, 5 % margin, 10 s patience, 2 s to close. */
    public static SessionSettings of(String process, Duration ttl) {
        return new SessionSettings(
                process,
                ttl,
                Map.of(),
                CLOCK_RATE_BOUND,
                StartPolicy.LAZY,
                Duration.ofSeconds(10),
                Duration.ofSeconds(2));
    }

    public SessionSettings starting(StartPolicy start, Duration patience) {
        return new SessionSettings(process, ttl, metadata, margin, start, patience, closeTimeout);
    }
}

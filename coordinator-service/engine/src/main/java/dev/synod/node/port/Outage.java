package dev.synod.node.port;

import java.time.Instant;

/**
 * A time in which this instance ran, and did not reach the database that orders the commands.
 *
 * @param from when the database last answered
 */
public record Outage(Instant from, Instant until) {}

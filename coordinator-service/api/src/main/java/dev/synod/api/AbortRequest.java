package dev.synod.api;

import java.util.Optional;

/**
 * The request to abort the calls of a job.
 *
 * @param force whether its runs fail at once, although their threads may still work; false if absent
 */
public record AbortRequest(Optional<Boolean> force) {}

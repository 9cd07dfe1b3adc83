package dev.synod.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A firing that the instances of a job should claim.
 *
 * @param request what the claim must name; null for the kinds missed and abandoned
 * @param delayMillis how long to wait before the claim: what is left of the pause before a retry
 * @param run the stored run of the firing; null if it has none
 */
public record DueRun(Instant firing, Kind kind, Optional<Long> request, long delayMillis, Optional<Run> run) {

    /** The names are those in JSON. */
    public enum Kind {
        requested,
        retry,
        missed,
        abandoned
    }

    public Duration delay() {
        return Duration.ofMillis(delayMillis);
    }
}

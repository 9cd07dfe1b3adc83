package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;

/**
 * One run of a job, for one of its scheduled times.
 *
 * @param firing the time at which the job was due; it identifies the run
 * @param runner the name that the latest claimer gave itself
 * @param session the session of the latest claimer
 * @param attempt 1 for the first claim
 * @param maxAttempts how often it may be claimed in total, as the first claim said; a request or retry adds to it
 * @param fencingToken the ledger position of the latest claim
 * @param claimedAt wall-clock time, for people only
 * @param finishedPosition the ledger position at which the outcome was reported or the session ended; null while the
 *     run is claimed
 * @param finishedAt wall-clock time, for people only; null while the run is claimed
 * @param detail text that the runner sent with the outcome
 * @param forcedRepeats how often the firing has been repeated by force after a success; absent if never
 */
public record Run(
        String job,
        Instant firing,
        State state,
        String runner,
        String session,
        int attempt,
        int maxAttempts,
        long fencingToken,
        long claimedPosition,
        Instant claimedAt,
        Optional<Long> finishedPosition,
        Optional<Instant> finishedAt,
        Optional<String> detail,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> forcedRepeats) {

    /** 0, and one more with each forced repetition. Retries and take-overs keep it. */
    public int round() {
        return forcedRepeats.orElse(0);
    }

    /** The names are those in JSON. */
    public enum State {
        claimed,
        succeeded,
        failed,
        skipped,
        abandoned
    }
}

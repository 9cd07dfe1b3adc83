package dev.synod.api;

import java.time.Duration;
import java.util.Optional;

/**
 * The request to report how a run ended.
 *
 * @param fencingToken the token that the answer to the claim contained
 * @param outcome "succeeded", "failed", "skipped" if nothing was done, or "abandoned" if it may be claimed again
 * @param detail text for people, at most 1,024 characters; an abandoned run keeps none
 * @param retries with "failed": how often the firing is tried again, 1 to 100. The cluster counts the retries
 * @param retryPause the pause before the first retry, at most "24h"; default "10s". It doubles, up to an hour
 */
public record OutcomeRequest(
        Optional<Long> fencingToken,
        Optional<String> outcome,
        Optional<String> detail,
        Optional<Integer> retries,
        Optional<String> retryPause) {

    /** Creates an outcome that is not retried. */
    public OutcomeRequest(Optional<Long> fencingToken, Optional<String> outcome, Optional<String> detail) {
        this(fencingToken, outcome, detail, Optional.empty(), Optional.empty());
    }

    public OutcomeRequest withRetries(int count, Duration firstPause) {
        return new OutcomeRequest(
                fencingToken, outcome, detail, Optional.of(count), Optional.of(DurationText.format(firstPause)));
    }
}

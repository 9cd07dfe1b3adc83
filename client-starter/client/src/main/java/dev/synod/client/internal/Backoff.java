package dev.synod.client.internal;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;

/** Pauses that double with each failure in a row, in whole milliseconds. */
public final class Backoff {

    /** Each pause has reached its limit by then, and Resilience4j takes a step for each failure. */
    private static final int MOST_FAILURES = 64;

    private final IntervalFunction millis;

    public Backoff(Duration first, Duration longest) {
        millis = IntervalFunction.ofExponentialBackoff(Math.max(1, first.toMillis()), 2, longest.toMillis());
    }

    /** The pause after this number of failures in a row, 1 or more. */
    public Duration after(int failures) {
        return Duration.ofMillis(millis.apply(Math.min(failures, MOST_FAILURES)));
    }
}

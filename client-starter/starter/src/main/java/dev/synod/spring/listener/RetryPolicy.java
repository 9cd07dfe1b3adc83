package dev.synod.spring.listener;

import dev.synod.client.internal.Backoff;
import java.time.Duration;

/**
 * How a listener retries after failures.
 *
 * @param delay before the first retry; it doubles with each further one
 * @param longest the longest delay
 * @param skipAfter number of failures after which an event is skipped; 0 for never
 */
record RetryPolicy(Duration delay, Duration longest, int skipAfter) {

    /** The delay after this number of failures in a row, 1 or more. */
    Duration delay(int failures) {
        return new Backoff(delay, longest).after(failures);
    }

    boolean isEnough(int failures) {
        return skipAfter > 0 && failures >= skipAfter;
    }
}

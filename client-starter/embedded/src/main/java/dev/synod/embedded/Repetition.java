package dev.synod.embedded;

import dev.synod.client.SynodException;
import dev.synod.client.internal.Backoff;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Repeats a request that failed or lost its answer, with the same ids, as the REST client does.
 *
 * @param isFutile whether the coordinator will answer no further attempt
 */
record Repetition(BooleanSupplier isFutile) {

    /** A cluster in memory loses no answer, unless a test wants that. */
    static final Repetition NONE = new Repetition(() -> true);

    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

    /**
     * Returns the first answer.
     *
     * @param patience how long to repeat, beyond {@code wait}
     * @param attempt gets what is left of {@code wait}
     */
    <T> T settle(Duration patience, Duration wait, Function<Duration, T> attempt) {
        long begin = System.nanoTime();
        var left = wait;
        SynodException.UnknownOutcome open = null;
        for (int failures = 1; ; failures++) {
            SynodException failure;
            try {
                return attempt.apply(left);
            } catch (SynodException.Refused refused) {
                throw open == null ? refused : new SynodException.Refused(refused, open);
            } catch (SynodException.UnknownOutcome unknown) {
                open = unknown;
                failure = unknown;
            } catch (SynodException.Unavailable away) {
                var why = String.valueOf(away.getMessage());
                failure = open == null ? away : new SynodException.UnknownOutcome(why, open);
            }
            var pause = PAUSES.after(failures);
            left = wait.minus(pause).minusNanos(System.nanoTime() - begin);
            if (!left.plus(patience).isPositive() || isFutile.getAsBoolean()
                    || Thread.currentThread().isInterrupted()) {
                throw failure;
            }
            LockSupport.parkNanos(pause.toNanos());
            left = Duration.ofMillis(Math.max(0, left.toMillis()));
        }
    }
}

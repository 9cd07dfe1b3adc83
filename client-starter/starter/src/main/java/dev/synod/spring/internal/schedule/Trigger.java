package dev.synod.spring.internal.schedule;

import java.time.Duration;

/** When work is due: what one {@code @Scheduled} says. */
public sealed interface Trigger {

    /** The time until the first call. */
    Duration initialDelay();

    /** Whether the two are equal but for their initial delays, which Spring gives as instants. */
    default boolean isLike(Trigger other) {
        if (this instanceof FixedRate mine && other instanceof FixedRate theirs) {
            return mine.rate().equals(theirs.rate());
        }
        if (this instanceof FixedDelay mine && other instanceof FixedDelay theirs) {
            return mine.delay().equals(theirs.delay());
        }
        return getClass() == other.getClass();
    }

    /** The cron expressions of the work. */
    record Cron() implements Trigger {

        @Override
        public Duration initialDelay() {
            return Duration.ZERO;
        }
    }

    record FixedRate(Duration initialDelay, Duration rate) implements Trigger {}

    record FixedDelay(Duration initialDelay, Duration delay) implements Trigger {}

    record Once(Duration initialDelay) implements Trigger {}
}

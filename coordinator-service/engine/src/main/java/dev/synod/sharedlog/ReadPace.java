package dev.synod.sharedlog;

import java.time.Duration;

/**
 * Decides when a replica reads the log although no request needs it. It reads soon after news that somebody waits for,
 * and then doubles its pauses. All times are nanoseconds.
 */
final class ReadPace {

    static final long IDLE = Duration.ofSeconds(1).toNanos();

    private static final long SHORTEST = Duration.ofMillis(5).toNanos();
    private static final long FOR_LOCKS = Duration.ofMillis(50).toNanos();
    private static final long FOR_EVENTS = Duration.ofMillis(100).toNanos();

    /** For so long after an event, more are expected. */
    private static final long LIVELY = Duration.ofSeconds(10).toNanos();

    private long due;
    private long pause = SHORTEST;
    private long livelyUntil;

    ReadPace(long now) {
        due = now;
        livelyUntil = now;
    }

    long due() {
        return due;
    }

    /** Reads soon: a call has begun to wait, or its lock has changed hands. */
    void hurry(long now) {
        pause = SHORTEST;
        due = due - now > SHORTEST ? now + SHORTEST : due;
    }

    /** A topic has grown for which somebody waits, or a group of partitions has changed. */
    void onEvent(long now) {
        livelyUntil = now + LIVELY;
        hurry(now);
    }

    /** @param isAwaited whether a call waits for a lock or a position */
    void afterRead(long now, boolean isAwaited) {
        long longest = isAwaited ? FOR_LOCKS : livelyUntil - now > 0 ? FOR_EVENTS : IDLE;
        pause = longest == IDLE ? IDLE : Math.min(pause, longest);
        due = now + pause;
        pause *= 2;
    }

    /** @param failures how many calls have failed in a row */
    void afterFailure(long now, int failures) {
        due = now + Math.min(IDLE, SHORTEST << Math.min(failures, Byte.SIZE));
    }
}

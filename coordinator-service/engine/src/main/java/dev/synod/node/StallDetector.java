package dev.synod.node;

import java.time.Duration;

/**
 * Decides whether a turn of the loop is stalled: for seconds, neither it nor one of its syncs has ended. One thread
 * besides the loop calls it a few times a second.
 */
final class StallDetector {

    private static final long SHORTEST_LIMIT = Duration.ofSeconds(5).toNanos();
    private static final long LONGEST_LIMIT = Duration.ofSeconds(10).toNanos();

    /** The limit on a slow disk, in syncs. The journal forces the disk four times when it begins a new segment. */
    private static final int SYNCS = 5;

    /** More time between two checks does not count: the whole process was paused, and the turn could not go on. */
    private static final long LONGEST_STEP = Duration.ofMillis(500).toNanos();

    private long lastProgress;
    private long checkedAt;
    private long waited;

    /** No turn runs now. */
    void reset(long now) {
        checkedAt = now;
        waited = 0;
    }

    /**
     * Checks the turn that runs now. Times are nanoseconds.
     *
     * @param progress any number that changes when turns or syncs end
     */
    boolean isStalled(long now, long progress, long longestSync) {
        waited = progress == lastProgress ? waited + Math.min(now - checkedAt, LONGEST_STEP) : 0;
        lastProgress = progress;
        checkedAt = now;
        return waited >= Math.clamp(SYNCS * longestSync, SHORTEST_LIMIT, LONGEST_LIMIT);
    }
}

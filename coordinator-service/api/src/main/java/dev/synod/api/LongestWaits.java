package dev.synod.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds that wait for locks.
 *
 * @param waits the longest first
 * @param total how many there are without the limit, but at most 10,000
 */
public record LongestWaits(List<TimedWait> waits, int total) {

    /**
     * A hold in a queue.
     *
     * @param queuePosition 1 is next
     * @param since when it began to wait; wall-clock time, for people only
     * @param exact false if it began before {@code since}: the cluster no longer stores that event
     * @param holders how many holds have the lock
     * @param heldBy the session of the first of them; null if there is none
     * @param heldSince when that one got the lock
     */
    public record TimedWait(
            String lock,
            String hold,
            String session,
            int queuePosition,
            int queueLength,
            Instant since,
            boolean exact,
            int holders,
            Optional<String> heldBy,
            Optional<Instant> heldSince) {}
}

package dev.synod.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What became of one firing of a job.
 *
 * @param state that of its run; without one, requested if a request waits, and else missed
 * @param run the newest attempt; null if there was none
 * @param earlier the attempts before that one, the oldest first, at most 10
 * @param cause why nobody ran it when it was due; null if it has a run, or was never due
 * @param waiting a request or retry that nobody has claimed yet
 * @param begunFor the request or retry for which the run began
 * @param endedEarlier whether the run may have ended long before its {@code finishedAt}: it has no result, or its
 *     result had to wait for the end of an outage
 */
public record Firing(
        Instant firing,
        State state,
        Optional<Run> run,
        List<Run> earlier,
        Optional<Cause> cause,
        Optional<RunRequest> waiting,
        Optional<RunRequest> begunFor,
        boolean endedEarlier) {

    /** The names are those in JSON. */
    public enum State {
        claimed,
        succeeded,
        failed,
        skipped,
        abandoned,
        missed,
        requested
    }

    /** The names are those in JSON. */
    public enum Cause {
        no_instance,
        no_majority,
        no_database,
        paused,
        still_running,
        not_claimed,
        turned_off,
        schedule_changed
    }
}

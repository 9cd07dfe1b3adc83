package dev.synod.coordination;

import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.time.Instant;
import java.util.Optional;

/**
 * A run of a job for one firing. It has at most one runner at a time, and once it is finished only on
 * request.
 *
 * @param firing the instant at which the job was due; it identifies the run and is not compared with any clock
 * @param runner the newest claimer, as it called itself
 * @param session the session of the newest claimer
 * @param attempt 1 for the first claim, and one more for each claim after that
 * @param maxAttempts as in the first claim, or counted from the newest claim on request
 * @param claimed the position of the newest claim, which is also its fencing token
 * @param claimedAt wall-clock time of that claim; for people to read
 * @param round how often the firing has been repeated by force after a success
 */
public record RunView(
        JobName job,
        Instant firing,
        State state,
        String runner,
        SessionId session,
        int attempt,
        int maxAttempts,
        Position claimed,
        Instant claimedAt,
        int round) {

    /** How often one firing can be claimed. */
    public static final int MOST_ATTEMPTS = 1_000;

    /** The firing of a task that runs once for all time. The state never forgets that such a run has succeeded. */
    public static final Instant ONCE = Instant.ofEpochMilli(0);

    public boolean hasSucceeded() {
        return state instanceof State.Finished finished && finished.verdict() == Verdict.SUCCEEDED;
    }

    /** Returns the wall-clock time at which it ended; empty while it is claimed. */
    public Optional<Instant> endedAt() {
        return switch (state) {
            case State.Claimed claim -> Optional.empty();
            case State.Finished finished -> Optional.of(finished.at());
            case State.Abandoned abandoned -> Optional.of(abandoned.at());
        };
    }

    /** Returns the fencing token that the runner sends along with its writes. */
    public FencingToken token() {
        return FencingToken.grantedAt(claimed);
    }

    /** How a run ended, as its runner reported. */
    public enum Verdict {
        SUCCEEDED,
        FAILED,
        /** There was nothing to do, or the work was not allowed to begin. */
        SKIPPED
    }

    /** The state of a run. */
    public sealed interface State {

        /** A session has claimed it, and has not reported how it ended. */
        record Claimed() implements State {}

        /**
         * Its runner has reported how it ended. It can be claimed again only on request.
         *
         * @param at wall-clock time of that decree; for people to read
         */
        record Finished(Verdict verdict, Optional<String> detail, Position position, Instant at) implements State {}

        /**
         * Its session ended before the run did, or gave it up. It can be claimed again while attempts are left.
         *
         * @param at wall-clock time of that decree; for people to read
         */
        record Abandoned(Position position, Instant at) implements State {}
    }
}

package dev.synod.client.internal;

import dev.synod.api.ProblemType;
import dev.synod.client.SynodException.Refused;
import java.util.Optional;

/** What a refusal says about a lease. */
final class Refusals {

    private Refusals() {}

    /** Whether Synod says that the hold, run or candidacy of the request, or its session, has already ended. */
    static boolean isOver(Refused refused) {
        return switch (refused.type()) {
            case SESSION_EXPIRED,
                    NO_SUCH_SESSION,
                    NO_SUCH_HOLD,
                    HOLD_RELEASED,
                    NO_SUCH_CANDIDATE,
                    NO_SUCH_RUN,
                    ALREADY_CLAIMED, // the run has another outcome
                    STALE_FENCING_TOKEN -> true;
            default -> false;
        };
    }

    /** The number of permits with which the lock is in use, if that is why the request was refused. */
    static Optional<Integer> permitsInUse(Refused refused) {
        return refused.type() == ProblemType.HOLD_CONFLICT
                        && refused.problem().fields().get("permits") instanceof Number permits
                ? Optional.of(permits.intValue())
                : Optional.empty();
    }
}

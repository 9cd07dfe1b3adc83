package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.synod.api.clock.CausalContext;
import java.time.Instant;
import java.util.Optional;

/**
 * A session's hold of a lock, or its place in the queue for the lock. {@link State} says which.
 *
 * <p>The cluster's events also show holds that have ended, with the fields that they had before.
 *
 * @param fencingToken present only if held. It grows with each grant: a resource can reject a request with a smaller
 *     token
 * @param grantedPosition ledger position at which the hold was granted; present only if held
 * @param grantedAt wall-clock time of the grant, for people only; present only if held
 * @param queuePosition place in the queue; 1 is next. Present only if waiting
 * @param context the causal context of those who released the lock before; absent if it is empty. The hold's session
 *     already includes it
 * @param keptUntil the end time of a hold with {@code keepFor}, whose session may have ended; absent in events
 * @param released whether the holder is done, and only keeps the lock taken; present only with {@code keptUntil}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Hold(
        String lock,
        String hold,
        String session,
        String mode,
        State state,
        Optional<Long> fencingToken,
        Optional<Long> grantedPosition,
        Optional<Instant> grantedAt,
        Optional<Integer> queuePosition,
        Optional<CausalContext> context,
        Optional<Instant> keptUntil,
        Optional<Boolean> released) {

    public Hold {
        boolean held = state == State.held || (state == State.ended && queuePosition.isEmpty());
        if (fencingToken.isPresent() != held
                || grantedPosition.isPresent() != held
                || grantedAt.isPresent() != held
                || queuePosition.isPresent() == held) {
            throw new IllegalArgumentException("a hold has either a token or a queue position, not " + fencingToken
                    + " and " + queuePosition + " when " + state);
        }
    }

    /** The names are those in JSON. */
    public enum State {
        held,
        waiting,
        /** Only in events, whose type says how it has ended: {@code lock.released}, for example. */
        ended
    }

    /** Returns the same hold after its end. */
    public Hold ended() {
        return new Hold(
                lock,
                hold,
                session,
                mode,
                State.ended,
                fencingToken,
                grantedPosition,
                grantedAt,
                queuePosition,
                context,
                keptUntil,
                released);
    }
}

package dev.synod.coordination;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.time.Instant;
import java.util.Optional;

/**
 * A hold: a session has a lock, or waits for it.
 *
 * @param context what the previous holders knew when they released the lock; the hold's session knows it too. Empty
 *     while the hold waits
 * @param end empty if the hold ends with its session, and in events
 */
public record HoldView(
        LockName lock,
        HoldName hold,
        SessionId session,
        LockMode mode,
        State state,
        CausalContext context,
        Optional<End> end) {

    /** Creates a view without an end time. */
    public HoldView(
            LockName lock, HoldName hold, SessionId session, LockMode mode, State state, CausalContext context) {
        this(lock, hold, session, mode, state, context, Optional.empty());
    }

    /** Creates a view with an empty context. */
    public HoldView(LockName lock, HoldName hold, SessionId session, LockMode mode, State state) {
        this(lock, hold, session, mode, state, CausalContext.EMPTY);
    }

    /**
     * The end time of a hold that outlasts its session.
     *
     * @param isReleased whether its holder is done, and only keeps the lock taken
     */
    public record End(Instant at, boolean isReleased) {

        public boolean isOver(Instant now) {
            return !now.isBefore(at);
        }
    }

    public sealed interface State {

        /**
         * The hold has the lock.
         *
         * @param at wall-clock time of the granting decree; for people to read
         */
        record Held(FencingToken token, Position position, Instant at) implements State {}

        /**
         * The hold waits in the queue.
         *
         * @param queuePosition 1 is next
         */
        record Waiting(int queuePosition) implements State {}
    }
}

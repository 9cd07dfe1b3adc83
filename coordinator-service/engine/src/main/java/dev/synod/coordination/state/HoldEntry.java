package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Durations;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.state.LockEntry.LockPlace;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.time.Duration;
import java.util.Optional;

/** A hold as it was requested. Its {@link LockPlace} says whether it has the lock. */
record HoldEntry(HoldKey key, SessionEntry session, LockMode mode, Duration lockDelay) {

    HoldEntry {
        Durations.check("a lock delay", lockDelay);
    }

    /** Writes all but its session, which is written before. */
    void write(Writer out) {
        key.write(out);
        Parts.write(mode, out);
        out.duration(lockDelay);
    }

    static HoldEntry read(SessionEntry session, Reader in) {
        HoldKey key = HoldKey.read(in);
        // If the session belongs to the hold, it has the same key already. One instance takes less memory.
        HoldKey only = session.purpose() instanceof SessionPurpose.OfHold(var own) && own.equals(key) ? own : key;
        return new HoldEntry(only, session, Parts.mode(in), in.duration());
    }

    /** Returns whether its session belongs to it alone, and so ends with it. */
    boolean ownsSession() {
        return session.isOwnOf(key);
    }

    HoldView seen(HoldView.State state, CausalContext context) {
        return seen(state, context, Optional.empty());
    }

    HoldView seen(HoldView.State state, CausalContext context, Optional<HoldView.End> end) {
        return new HoldView(key.lock(), key.hold(), session.id(), mode, state, context, end);
    }
}

package dev.synod.coordination.state;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Stores where the newest ended sessions ended, and which hold each belonged to, so that late requests learn that the
 * session is over.
 *
 * <p>Older ones are forgotten, except for the newest position at which a forgotten session was opened. A session that
 * was opened no later, and is neither open nor stored, has ended or never existed.
 */
final class EndedSessions {

    private final int remembered;
    private final StateMeter meter;
    private final SequencedMap<SessionId, End> ends = new LinkedHashMap<>();
    /** Where a hold's own session ended, by the hold. */
    private final Map<HoldKey, Position> ofHolds = new LinkedHashMap<>();
    /** The same for holds of several locks. */
    private final Map<HoldName, Position> ofMultiHolds = new LinkedHashMap<>();
    /** The newest position at which a forgotten session was opened. */
    private Position forgottenThrough = Position.ZERO;

    EndedSessions(int remembered, StateMeter meter) {
        this.remembered = remembered;
        this.meter = meter;
    }

    private record End(Position position, SessionPurpose purpose) {}

    void remember(SessionEntry session, Position position) {
        remember(session.id(), new End(position, session.purpose()));
    }

    private void remember(SessionId session, End end) {
        ends.put(session, end);
        meter.grow(EntrySizes.ended(session, end.purpose()));
        if (end.purpose() instanceof SessionPurpose.OfHold(var hold)) {
            ofHolds.put(hold, end.position());
        } else if (end.purpose() instanceof SessionPurpose.OfManyHold(var hold)) {
            ofMultiHolds.put(hold, end.position());
        }
        if (ends.size() > remembered) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        SessionId session = ends.firstEntry().getKey();
        if (session.opened().isAfter(forgottenThrough)) {
            forgottenThrough = session.opened();
        }
        End oldest = ends.remove(session);
        if (oldest != null) {
            meter.shrink(EntrySizes.ended(session, oldest.purpose()));
            // Keeps the entry if a later session of a hold with the same name has ended since.
            if (oldest.purpose() instanceof SessionPurpose.OfHold(var hold)) {
                ofHolds.remove(hold, oldest.position());
            } else if (oldest.purpose() instanceof SessionPurpose.OfManyHold(var hold)) {
                ofMultiHolds.remove(hold, oldest.position());
            }
        }
    }

    Optional<Position> of(SessionId session) {
        return Optional.ofNullable(ends.get(session)).map(End::position);
    }

    /** Returns whether a session that is neither open nor stored may have ended. */
    boolean mayHaveForgotten(SessionId session) {
        return !session.opened().isAfter(forgottenThrough);
    }

    Optional<Position> of(HoldKey hold) {
        return Optional.ofNullable(ofHolds.get(hold));
    }

    Optional<Position> of(HoldName ofSeveralLocks) {
        return Optional.ofNullable(ofMultiHolds.get(ofSeveralLocks));
    }

    /** Returns about how many bytes they take. */
    long bytes() {
        long bytes = 0;
        for (var end : ends.entrySet()) {
            bytes += EntrySizes.ended(end.getKey(), end.getValue().purpose());
        }
        return bytes;
    }

    /** Returns where the newest of them ended. */
    Position newest() {
        return ends.isEmpty() ? Position.ZERO : ends.lastEntry().getValue().position();
    }

    Position forgottenThrough() {
        return forgottenThrough;
    }

    void write(Writer out) {
        out.number(forgottenThrough.number()).number(ends.size());
        ends.forEach((session, end) -> {
            Parts.write(session, out);
            end.purpose().write(out.number(end.position().number()));
        });
    }

    /** Reads the ended sessions into an empty instance. */
    void read(Reader in) {
        forgottenThrough = Parts.position(in);
        int count = in.count();
        if (count > remembered) {
            throw Reader.malformed(count + " ended sessions, but at most " + remembered);
        }
        for (int i = 0; i < count; i++) {
            SessionId session = Parts.session(in);
            var end = new End(Parts.position(in), SessionPurpose.read(in));
            boolean inOrder = end.position().isAfter(session.opened()) && !newest().isAfter(end.position());
            if (!inOrder || ends.containsKey(session)) {
                throw Reader.malformed("session " + session + " ended twice, or at " + end.position());
            }
            remember(session, end);
        }
    }
}

package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Durations;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An open session with its holds and candidacies, in the order in which they came. */
final class SessionEntry {

    private final SessionId id;
    private final String process;
    private final Duration ttl;
    private final Map<String, String> metadata;
    private final Instant openedAt;
    private final StateMeter meter;
    private final SessionPurpose purpose;
    private final Optional<String> caller;
    private Map<HoldKey, Boolean> holds = Map.of();
    private Map<CandidateKey, Boolean> candidacies = Map.of();
    private final ReleasedHoldIds releasedHolds;
    private final AnsweredKeys keys;
    private boolean hasEnded;
    private CausalContext known = CausalContext.EMPTY;

    SessionEntry(SessionId id, Opening opening, Instant openedAt, SessionTable table) {
        this.id = id;
        this.process = id.toString();
        this.ttl = opening.ttl();
        this.metadata = opening.metadata().isEmpty() ? Map.of() : opening.metadata();
        this.purpose = opening.purpose();
        this.caller = opening.caller();
        this.openedAt = openedAt;
        this.meter = table.meter();
        this.releasedHolds = new ReleasedHoldIds(table.quotas().locks().released(), meter);
        this.keys = new AnsweredKeys(table.quotas().events().keys(), meter);
    }

    /**
     * The parameters of a new session, except for its process.
     *
     * @param caller to whom it belongs; empty if the instance that opened it knows no callers
     */
    record Opening(Duration ttl, Map<String, String> metadata, SessionPurpose purpose, Optional<String> caller) {

        Opening {
            Durations.checkTtl(ttl);
        }

        static Opening read(Reader in) {
            return new Opening(
                    in.duration(),
                    Collections.unmodifiableMap(in.texts()),
                    SessionPurpose.read(in),
                    in.optional(Reader::text));
        }
    }

    /** Writes all but the clock, and the holds and candidacies, which are written with the locks and elections. */
    void write(Writer out) {
        Parts.write(id, out);
        purpose.write(out.duration(ttl).texts(metadata));
        releasedHolds.write(out.optional(caller, Writer::text).instant(openedAt));
    }

    static SessionEntry read(Reader in, SessionTable table) {
        var session = new SessionEntry(Parts.session(in), Opening.read(in), in.instant(), table);
        session.releasedHolds.read(in);
        return session;
    }

    /** Writes the causal clock and the idempotency keys. */
    void writeClock(Writer out) {
        Parts.writeShared(known, out);
        keys.write(out);
    }

    void readClock(Reader in) {
        know(Parts.sharedContext(in));
        keys.read(in);
    }

    SessionId id() {
        return id;
    }

    /** Returns the id as text, which is the session's name in vector clocks. */
    String process() {
        return process;
    }

    /** Returns the causal clock. It may have components of retired processes. */
    CausalContext known() {
        return known;
    }

    void know(CausalContext more) {
        known = hasEnded ? more : meter.replace(known, more);
    }

    /** Notes that the session is no longer stored. Its locks are still handed on with what it knows. */
    void end() {
        meter.remove(known);
        hasEnded = true;
    }

    /** Returns about how many bytes it takes, without its holds, candidacies and causal clock. */
    long size() {
        return EntrySizes.session(id.process(), new Opening(ttl, metadata, purpose, caller))
                + releasedHolds.bytes()
                + keys.bytes();
    }

    /** Returns the results of its publish commands, by idempotency key. */
    AnsweredKeys keys() {
        return keys;
    }

    Duration ttl() {
        return ttl;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    Instant openedAt() {
        return openedAt;
    }

    SessionPurpose purpose() {
        return purpose;
    }

    /** Returns the caller that opened it; empty if its instance knew no callers. */
    Optional<String> caller() {
        return caller;
    }

    /** Returns the holds, waiting ones included. */
    Set<HoldKey> holds() {
        return Collections.unmodifiableSet(holds.keySet());
    }

    void add(HoldKey hold) {
        holds = SmallMaps.with(holds, hold, true);
    }

    void remove(HoldKey hold) {
        holds = SmallMaps.without(holds, hold);
    }

    Set<CandidateKey> candidacies() {
        return Collections.unmodifiableSet(candidacies.keySet());
    }

    void add(CandidateKey candidacy) {
        candidacies = SmallMaps.with(candidacies, candidacy, true);
    }

    void remove(CandidateKey candidacy) {
        candidacies = SmallMaps.without(candidacies, candidacy);
    }

    boolean isOwnOf(HoldKey hold) {
        return purpose instanceof SessionPurpose.OfHold of && of.key().equals(hold);
    }

    boolean isOwnOf(HoldName ofSeveralLocks) {
        return purpose instanceof SessionPurpose.OfManyHold(var hold) && hold.equals(ofSeveralLocks);
    }

    boolean isOwnOf(CandidateKey candidate) {
        return purpose instanceof SessionPurpose.OfCandidate of && of.key().equals(candidate);
    }

    /** Returns the names of released holds. A late duplicate of a request must not acquire them again. */
    ReleasedHoldIds usedUp() {
        return releasedHolds;
    }

    @Override
    public String toString() {
        return "session " + id;
    }

    /** What a session was opened for. It ends together with that. */
    sealed interface SessionPurpose {

        int OF_CLIENT = 1;
        int OF_HOLD = 2;
        int OF_CANDIDATE = 3;
        int OF_MANY_HOLD = 4;

        /**
         * A client opened it and closes it. The idempotency key finds the session if the client repeats the request.
         */
        record OfClient(Optional<String> key) implements SessionPurpose {}

        /** It belongs to one hold. */
        record OfHold(HoldKey key) implements SessionPurpose {}

        /** It belongs to one candidate. */
        record OfCandidate(CandidateKey key) implements SessionPurpose {}

        /** It belongs to one hold of several locks. */
        record OfManyHold(HoldName hold) implements SessionPurpose {}

        default void write(Writer out) {
            switch (this) {
                case OfClient(var key) -> out.tag(OF_CLIENT).optional(key, Writer::text);
                case OfHold(var key) -> key.write(out.tag(OF_HOLD));
                case OfCandidate(var key) -> key.write(out.tag(OF_CANDIDATE));
                case OfManyHold(var hold) -> out.tag(OF_MANY_HOLD).text(hold.text());
            }
        }

        static SessionPurpose read(Reader in) {
            int kind = in.tag();
            if (kind == OF_CLIENT) {
                return new OfClient(in.optional(Reader::text));
            }
            if (kind == OF_HOLD) {
                return new OfHold(HoldKey.read(in));
            }
            if (kind == OF_CANDIDATE) {
                return new OfCandidate(CandidateKey.read(in));
            }
            if (kind == OF_MANY_HOLD) {
                return new OfManyHold(Parts.hold(in));
            }
            throw Reader.malformed("no purpose of a session has the number " + kind);
        }
    }
}

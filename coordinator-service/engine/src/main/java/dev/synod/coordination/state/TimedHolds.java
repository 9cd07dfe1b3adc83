package dev.synod.coordination.state;

import dev.synod.coordination.Command.AcquireTimed;
import dev.synod.coordination.Command.ExpireHolds;
import dev.synod.coordination.Command.OfTimedHold;
import dev.synod.coordination.Command.ShortenHold;
import dev.synod.coordination.HoldView.End;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import dev.synod.coordination.state.SessionEntry.Opening;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The holds with an end time. Each has its lock alone, and lasts until a decree is dated at its end time or later.
 *
 * <p>A session asks for such a hold, but does not own it. So the hold's entry has a stand-in for the session, with its
 * id and its caller. The session itself, while it is open, learns what earlier holders knew and refuses late requests.
 *
 * <p>Spec: {@code TimedHolds.tla}.
 */
final class TimedHolds implements StateSection {

    private final SessionTable sessions;
    private final LockTable locks;

    /** The locks of these holds. Take a lock out while its end time changes. */
    private final NavigableSet<LockEntry> byEnd =
            new TreeSet<>(Comparator.comparing((LockEntry lock) -> end(lock).at()).thenComparing(LockEntry::name));

    TimedHolds(SessionTable sessions, LockTable locks) {
        this.sessions = sessions;
        this.locks = locks;
    }

    Supplier<Outcome> apply(OfTimedHold command, Transition transition) {
        return switch (command) {
            case AcquireTimed asked -> acquire(asked, transition);
            case ShortenHold asked -> shorten(asked, transition);
            case ExpireHolds() -> expire(transition);
        };
    }

    private Supplier<Outcome> acquire(AcquireTimed asked, Transition transition) {
        endIfOver(asked.lock(), transition);
        var key = new HoldKey(asked.lock(), asked.hold());
        Optional<SessionEntry> asker = asker(asked);
        if (asker.isEmpty()) {
            return () -> sessions.notOpen(asked.session());
        }
        SessionEntry session = asker.get();
        transition.concern(session);
        LockEntry lock = locks.findOrNew(asked.lock());
        if (isRepeated(asked)) {
            return extend(lock, asked);
        }
        if (session.usedUp().contains(key)) {
            return Outcome.HoldReleased::new;
        }
        if (lock.find(key.hold()).isPresent()) {
            return () -> new Outcome.Conflict(key + " belongs to another session, or was created without keepFor");
        }
        var entry = new HoldEntry(key, standIn(session.id(), session.caller()), LockMode.EXCLUSIVE, Duration.ZERO);
        Optional<Supplier<Outcome>> refusal = refusal(entry, lock);
        if (refusal.isPresent()) {
            session.usedUp().add(key); // or a late copy of the request would get a lock that nobody releases
            return refusal.get();
        }
        locks.store(entry, lock);
        locks.grant(entry, session, lock, transition);
        add(lock, new End(transition.at().plus(asked.keepFor()), false));
        return () -> new Outcome.Held(lock.seen(key.hold()).orElseThrow());
    }

    private Optional<Supplier<Outcome>> refusal(HoldEntry entry, LockEntry lock) {
        if (!lock.admits(LockMode.EXCLUSIVE)) {
            return Optional.of(lock::unavailable);
        }
        long bytes = locks.size(lock.name(), entry.key().hold()) + EntrySizes.timed(entry.session());
        Optional<Outcome> bound = locks.holds() >= sessions.quotas().locks().holds()
                ? Optional.of(locks.holdsReached())
                : sessions.meter().refusal(bytes);
        return bound.map(outcome -> () -> outcome);
    }

    /** Never shortens the hold: the request may be older than an extension. */
    private Supplier<Outcome> extend(LockEntry lock, AcquireTimed asked) {
        if (end(lock).isReleased()) {
            return Outcome.HoldReleased::new;
        }
        Instant wanted = holder(lock).state().at().plus(asked.keepFor());
        if (wanted.isAfter(end(lock).at())) {
            move(lock, new End(wanted, false));
        }
        return () -> new Outcome.Held(lock.seen(asked.hold()).orElseThrow());
    }

    private Supplier<Outcome> shorten(ShortenHold asked, Transition transition) {
        var key = new HoldKey(asked.lock(), asked.hold());
        if (locks.findSingle(key).isEmpty()) {
            return Outcome.Done::new;
        }
        LockEntry lock = locks.findOrNew(asked.lock());
        if (!has(key)) {
            return () -> new Outcome.Conflict(key + " was created without keepFor, so release it without keepFor");
        }
        transition.concern(sessionOf(holder(lock).entry()));
        if (asked.token().isPresent() && !lock.isHeldWith(asked.token().get())) {
            return () -> new Outcome.StaleToken(lock.token());
        }
        Instant wanted = holder(lock).state().at().plus(asked.keepFor());
        move(lock, new End(wanted.isBefore(end(lock).at()) ? wanted : end(lock).at(), true));
        handOn(lock, releaser(lock, transition));
        endIfOver(asked.lock(), transition);
        return Outcome.Done::new;
    }

    private Supplier<Outcome> expire(Transition transition) {
        for (int i = 0; i < sessions.quotas().locks().atOnce() && isAnyOver(transition.at()); i++) {
            endIfOver(byEnd.first().name(), transition);
        }
        return Outcome.Done::new;
    }

    boolean isAnyOver(Instant now) {
        return !byEnd.isEmpty() && end(byEnd.first()).isOver(now);
    }

    /** Ends the hold of this lock if its end time is over. Call it before the lock is asked for. */
    void endIfOver(LockName name, Transition transition) {
        if (isAnyOver(transition.at())) {
            locks.find(name).ifPresent(lock -> lock.end()
                    .filter(end -> end.isOver(transition.at()))
                    .ifPresent(end -> remove(
                            lock,
                            sessionOf(holder(lock).entry()),
                            end.isReleased() ? EndReason.CLOSED : EndReason.EXPIRED,
                            transition)));
        }
    }

    /** Ends the hold of this lock before its time, because it is released or broken. */
    void end(LockEntry lock, EndReason reason, Transition transition) {
        remove(lock, releaser(lock, transition), reason, transition);
    }

    private void remove(LockEntry lock, SessionEntry by, EndReason reason, Transition transition) {
        HoldEntry entry = holder(lock).entry();
        byEnd.remove(lock);
        lock.endAt(Optional.empty());
        sessions.meter().shrink(EntrySizes.timed(entry.session()));
        sessions.find(by.id()).ifPresent(open -> open.usedUp().add(entry.key()));
        locks.remove(entry.key(), by, reason, transition);
        handOn(lock, by); // at once, since the same command may grant the lock again
    }

    private void handOn(LockEntry lock, SessionEntry by) {
        locks.leave(lock, sessions.left(lock.left(), by));
    }

    /** Returns the holder's session. It knows the causal context of this command, also if it has ended. */
    private SessionEntry releaser(LockEntry lock, Transition transition) {
        SessionEntry session = sessionOf(holder(lock).entry());
        sessions.hear(session, transition.told());
        return session;
    }

    private void add(LockEntry lock, End end) {
        sessions.meter().grow(EntrySizes.timed(holder(lock).entry().session()));
        lock.endAt(Optional.of(end));
        byEnd.add(lock);
    }

    private void move(LockEntry lock, End end) {
        byEnd.remove(lock);
        lock.endAt(Optional.of(end));
        byEnd.add(lock);
    }

    /** Returns whether this is a hold with an end time. */
    boolean has(HoldKey key) {
        return !byEnd.isEmpty()
                && locks.find(key.lock())
                        .filter(lock -> lock.end().isPresent() && holder(lock).entry().key().equals(key))
                        .isPresent();
    }

    private boolean isRepeated(AcquireTimed asked) {
        return has(new HoldKey(asked.lock(), asked.hold()))
                && holder(locks.findOrNew(asked.lock())).entry().session().id().equals(asked.session());
    }

    /** Returns the session of a request: an open one, or one that has ended and whose hold this is. */
    Optional<SessionEntry> asker(AcquireTimed asked) {
        return isRepeated(asked)
                ? Optional.of(sessionOf(holder(locks.findOrNew(asked.lock())).entry()))
                : sessions.find(asked.session());
    }

    /** Returns the session of any hold. If it has ended, a new stand-in: the stored one must learn nothing. */
    SessionEntry sessionOf(HoldEntry entry) {
        SessionEntry stored = entry.session();
        return has(entry.key())
                ? sessions.find(stored.id()).orElseGet(() -> standIn(stored.id(), stored.caller()))
                : stored;
    }

    private SessionEntry standIn(SessionId id, Optional<String> caller) {
        var opening = new Opening(Duration.ofNanos(1), Map.of(), new SessionPurpose.OfClient(Optional.empty()), caller);
        var standIn = new SessionEntry(id, opening, Instant.MIN, sessions);
        standIn.end();
        return standIn;
    }

    private static End end(LockEntry lock) {
        return lock.end().orElseThrow();
    }

    private static Holder holder(LockEntry lock) {
        return lock.holders().iterator().next();
    }

    int count() {
        return byEnd.size();
    }

    /** Returns how many more bytes these holds take than others. This visits each of them. */
    @Override
    public long bytes() {
        return byEnd.stream().mapToLong(lock -> EntrySizes.timed(holder(lock).entry().session())).sum();
    }

    void check() {
        for (LockEntry lock : byEnd) {
            HoldEntry entry = holder(lock).entry();
            boolean isUsedUp = sessions.find(entry.session().id())
                    .filter(open -> open.usedUp().contains(entry.key()))
                    .isPresent();
            StateChecker.check(!isUsedUp, "a hold that is used up is not there", entry.key()::toString);
            StateChecker.check(
                    holder(lock).state().position().isAfter(entry.session().id().opened()),
                    "a hold is younger than its session",
                    entry.key()::toString);
        }
    }

    @Override
    public boolean isEmpty() {
        return byEnd.isEmpty();
    }

    /** Writes the holds in the order of their end times. Their locks are written without them. */
    @Override
    public void write(Writer out) {
        out.number(byEnd.size());
        for (LockEntry lock : byEnd) {
            HoldEntry entry = holder(lock).entry();
            entry.key().write(out);
            Parts.write(entry.session().id(), out);
            holder(lock).write(out.optional(entry.session().caller(), Writer::text));
            out.instant(end(lock).at()).tag(end(lock).isReleased() ? 1 : 0);
        }
    }

    @Override
    public void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            HoldKey key = HoldKey.read(in);
            LockEntry lock = locks.find(key.lock())
                    .filter(found -> found.holders().isEmpty() && found.find(key.hold()).isEmpty())
                    .orElseThrow(() -> Reader.malformed(key + " has no place at its lock"));
            SessionEntry session = standIn(Parts.session(in), in.optional(Reader::text));
            var entry = new HoldEntry(key, session, LockMode.EXCLUSIVE, Duration.ZERO);
            locks.store(entry, lock);
            lock.put(Holder.read(entry, in));
            add(lock, new End(in.instant(), in.flag("a released hold")));
            if (!byEnd.last().equals(lock)) {
                throw Reader.malformed(key + " is not in the order of end times");
            }
        }
    }
}

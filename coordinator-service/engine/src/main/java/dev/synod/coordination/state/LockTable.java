package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command.Acquire;
import dev.synod.coordination.Command.BreakLock;
import dev.synod.coordination.Command.LeaveQueue;
import dev.synod.coordination.Command.LiftDelay;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Release;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.LockEntry.LockPlace;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import dev.synod.coordination.state.LockEntry.LockPlace.Waiter;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Stores the locks with their holders and queues. Locks are granted first come, first served, in all modes.
 *
 * <p>Each command returns a supplier of its outcome. The caller calls it after the decree is fully applied, because the
 * outcome shows the state after it.
 */
final class LockTable {

    private final Quotas quotas;
    private final SessionTable sessions;
    private final Map<LockName, LockEntry> locks = new LinkedHashMap<>();
    /** For listings only. Finding one of many locks is slower here than in the hash map. */
    private final NavigableMap<String, LockEntry> byName = new TreeMap<>();

    private final AwaitedLocks awaited = new AwaitedLocks();
    private final MultiHoldTable many;
    /** What the last holders knew, of locks that are no longer stored. */
    private final ReleaseContexts<LockName> left;
    private final HolderContexts contexts;
    private final TimedHolds timed;

    private int holds;

    LockTable(Quotas quotas, SessionTable sessions) {
        this.quotas = quotas;
        this.sessions = sessions;
        many = new MultiHoldTable(sessions.meter());
        contexts = new HolderContexts(sessions.meter());
        timed = new TimedHolds(sessions, this);
        left = new ReleaseContexts<>(quotas.events().released(), sessions.meter());
    }

    Optional<LockEntry> find(LockName lock) {
        return Optional.ofNullable(locks.get(lock));
    }

    Optional<LockPlace> find(HoldKey key) {
        return find(key.lock()).flatMap(lock -> lock.find(key.hold()));
    }

    /** Returns the lock, or a new one that is not stored yet. */
    LockEntry findOrNew(LockName lock) {
        return find(lock).orElseGet(() -> new LockEntry(lock, quotas));
    }

    /** Returns a hold of one lock, but no part of a hold of several locks. */
    Optional<LockPlace> findSingle(HoldKey key) {
        return find(key).filter(place -> many.whole(key).isEmpty());
    }

    MultiHoldTable many() {
        return many;
    }

    TimedHolds timed() {
        return timed;
    }

    Supplier<Outcome> acquire(Acquire asked, Transition transition) {
        timed.endIfOver(asked.lock(), transition);
        if (asked.owner() instanceof Owner.InSession(var id)) {
            Optional<SessionEntry> session = sessions.find(id);
            if (session.isEmpty()) {
                return () -> sessions.notOpen(id);
            }
            transition.concern(session.get());
            if (session.get().usedUp().contains(new HoldKey(asked.lock(), asked.hold()))) {
                return Outcome.HoldReleased::new;
            }
        }
        LockEntry lock = findOrNew(asked.lock());
        Optional<LockPlace> before = lock.find(asked.hold());
        return before.isPresent() ? again(asked, before.get(), lock, transition) : create(asked, lock, transition);
    }

    private Supplier<Outcome> again(Acquire asked, LockPlace before, LockEntry lock, Transition transition) {
        if (asked.owner() instanceof Owner.OwnSession && before.entry().ownsSession()) {
            transition.concern(before.entry().session());
        }
        Optional<String> difference = many.whole(before.entry().key())
                .map(whole -> before.entry().key() + " is part of a hold of several locks")
                .or(() -> Optional.of(before.entry().key()).filter(timed::has).map(key -> key + " has an end time"))
                .or(() -> RequestConflicts.of(asked, before.entry()));
        if (difference.isPresent()) {
            return () -> new Outcome.Conflict(difference.get());
        }
        if (before instanceof Waiter waiter) {
            if (asked.waiting() instanceof Waiting.No) {
                leave(waiter.entry(), EndReason.CLOSED, transition);
                return lock::unavailable;
            }
            lock.queue().replace(new Waiter(waiter.entry(), asked.attempt(), asked.waiting()));
            tellOfWait(asked, transition);
        }
        return () -> seen(lock, asked.hold());
    }

    private Supplier<Outcome> create(Acquire asked, LockEntry lock, Transition transition) {
        Optional<String> difference = RequestConflicts.of(asked.mode(), lock);
        if (difference.isPresent()) {
            Optional<Integer> permits = lock.permitsInUse();
            return () -> new Outcome.Conflict(difference.get(), permits);
        }
        boolean atOnce = lock.admits(asked.mode());
        if (!atOnce && asked.waiting() instanceof Waiting.No) {
            return lock::unavailable;
        }
        Optional<Outcome> bound = bound(asked, lock);
        if (bound.isPresent()) {
            return bound::get;
        }
        HoldEntry entry = enter(asked, lock, transition);
        if (atOnce) {
            grant(entry, lock, transition);
        } else {
            lock.queue().add(new Waiter(entry, asked.attempt(), asked.waiting()));
            awaited.note(lock);
            ClusterEvents.hold("lock.awaited", lock.seen(asked.hold()).orElseThrow(), entry.session(), transition);
            tellOfWait(asked, transition);
        }
        return () -> seen(lock, asked.hold());
    }

    private Optional<Outcome> bound(Acquire asked, LockEntry lock) {
        if (asked.owner() instanceof Owner.OwnSession && sessions.isFull()) {
            return Optional.of(sessions.quotaReached());
        }
        if (holds >= quotas.locks().holds()) {
            return Optional.of(holdsReached());
        }
        if (lock.queue().length() >= quotas.locks().waiting()) {
            return Optional.of(queueReached(lock));
        }
        return sessions.ownedReached(asked.owner(), session -> session.holds().size() + 1, "holds")
                .or(() -> sessions.refusal(asked.owner(), size(asked.lock(), asked.hold())));
    }

    /** Returns about how many bytes a new hold takes, with its lock if that is not stored yet. */
    long size(LockName lock, HoldName hold) {
        return EntrySizes.hold(hold) + (locks.containsKey(lock) ? 0 : EntrySizes.lock(lock));
    }

    Outcome holdsReached() {
        return new Outcome.QuotaReached("limit reached: " + quotas.locks().holds() + " holds of all locks."
                + " Release some, or close the sessions that are no longer used.");
    }

    Outcome queueReached(LockEntry lock) {
        return new Outcome.QuotaReached("limit reached: " + quotas.locks().waiting() + " holds that wait for lock "
                + lock.name() + ". Try again later, or divide the work among several locks.");
    }

    private HoldEntry enter(Acquire asked, LockEntry lock, Transition transition) {
        var key = new HoldKey(lock.name(), asked.hold());
        SessionEntry session =
                switch (asked.owner()) {
                    case Owner.InSession(var id) -> sessions.find(id).orElseThrow();
                    case Owner.OwnSession own -> sessions.openOwn(own, new SessionPurpose.OfHold(key), transition);
                };
        var entry = new HoldEntry(key, session, asked.mode(), asked.lockDelay());
        enter(entry, lock);
        return entry;
    }

    /** Stores a hold. The caller then grants it or adds it to the queue. */
    void enter(HoldEntry entry, LockEntry lock) {
        entry.session().add(entry.key());
        store(entry, lock);
    }

    /** The same for a hold that its session does not own. */
    void store(HoldEntry entry, LockEntry lock) {
        put(lock);
        sessions.meter().grow(EntrySizes.hold(entry.key().hold()));
        holds++;
    }

    private void put(LockEntry lock) {
        if (locks.putIfAbsent(lock.name(), lock) == null) {
            byName.put(lock.name().text(), lock);
            sessions.meter().grow(EntrySizes.lock(lock.name()));
            lock.leave(left.take(lock.name()));
        }
    }

    /** Grants a lock. The holder's session learns what the earlier holders knew when they released it. */
    void grant(HoldEntry entry, LockEntry lock, Transition transition) {
        grant(entry, entry.session(), lock, transition);
    }

    void grant(HoldEntry entry, SessionEntry to, LockEntry lock, Transition transition) {
        transition.granted();
        sessions.meter().work(1);
        leave(lock, sessions.handedOn(lock.left(), to));
        lock.grant(entry, transition);
        contexts.granted(lock, entry);
        ClusterEvents.hold("lock.granted", lock.seen(entry.key().hold()).orElseThrow(), to, transition);
    }

    /** Stores what the earlier holders of a lock knew. */
    void leave(LockEntry lock, CausalContext context) {
        lock.leave(sessions.meter().replace(lock.left(), context));
    }

    private static void tellOfWait(Acquire asked, Transition transition) {
        if (asked.waiting() instanceof Waiting.AtMost(var limit)) {
            transition.tell(new StateChange.HoldWaits(asked.lock(), asked.hold(), asked.attempt(), limit));
        }
    }

    Supplier<Outcome> release(Release asked, Transition transition) {
        Optional<LockPlace> place = findSingle(new HoldKey(asked.lock(), asked.hold()));
        if (place.isPresent()) {
            transition.concern(timed.sessionOf(place.get().entry()));
            boolean stale = asked.token().isPresent()
                    && !(place.get() instanceof Holder holder && holder.state().token().equals(asked.token().get()));
            if (stale) {
                return () -> new Outcome.StaleToken(find(asked.lock()).flatMap(LockEntry::token));
            }
            useUp(place.get().entry(), EndReason.CLOSED, transition);
        }
        return Outcome.Done::new;
    }

    Supplier<Outcome> leaveQueue(LeaveQueue asked, Transition transition) {
        Optional<LockPlace> place = findSingle(new HoldKey(asked.lock(), asked.hold()));
        if (place.isPresent() && place.get() instanceof Waiter waiter && waiter.attempt().equals(asked.attempt())) {
            leave(waiter.entry(), EndReason.CLOSED, transition);
        }
        return Outcome.Done::new;
    }

    Supplier<Outcome> breakLock(BreakLock asked, Transition transition) {
        Optional<LockEntry> found = find(asked.lock());
        if (asked.token().isPresent() && found.filter(lock -> lock.isHeldWith(asked.token().get())).isEmpty()) {
            return () -> new Outcome.StaleToken(found.flatMap(LockEntry::token));
        }
        if (found.isEmpty()) {
            return Outcome.Done::new;
        }
        LockEntry lock = found.get();
        int most = quotas.locks().atOnce();
        int taken = 0;
        var left = new ArrayDeque<>(lock.holders());
        while (!left.isEmpty() && taken < most) {
            taken += take(left.remove().entry(), EndReason.BROKEN, transition);
        }
        lock.delay().ifPresent(delay -> ClusterEvents.lifted(asked.lock(), delay.since(), transition));
        lock.lift();
        transition.touch(lock);
        return () -> left.isEmpty()
                ? new Outcome.Done()
                : new Outcome.QuotaReached("The lock had more than " + most
                        + " holders, and one decree takes it from no more. Send the request again for the others.");
    }

    Supplier<Outcome> liftDelay(LiftDelay asked, Transition transition) {
        find(asked.lock()).ifPresent(lock -> {
            if (lock.delay().filter(delay -> delay.since().equals(asked.since())).isPresent()) {
                lock.lift();
                transition.touch(lock);
            }
        });
        return Outcome.Done::new;
    }

    /** Takes a hold away for an operator. A hold of several locks loses all of them. Returns how many that are. */
    private int take(HoldEntry entry, EndReason reason, Transition transition) {
        Optional<MultiHoldEntry> whole = many.whole(entry.key());
        whole.ifPresentOrElse(all -> useUp(all, reason, transition), () -> useUp(entry, reason, transition));
        return whole.map(all -> all.parts().size()).orElse(1);
    }

    /** Removes a hold of several locks from all of them. Its session cannot use the name again. */
    void useUp(MultiHoldEntry whole, EndReason reason, Transition transition) {
        if (!whole.ownsSession()) {
            whole.session().usedUp().add(whole.name());
        }
        leave(whole, reason, transition);
    }

    /** Removes a hold of several locks from all of them, and ends its own session if it has one. */
    void leave(MultiHoldEntry whole, EndReason reason, Transition transition) {
        if (whole.ownsSession()) {
            transition.end(whole.session(), reason);
        } else {
            forget(whole, transition);
            for (MultiHoldEntry.Part part : whole.parts()) {
                whole.session().remove(part.key());
                remove(part.key(), whole.session(), reason, transition);
            }
        }
    }

    private void forget(MultiHoldEntry whole, Transition transition) {
        many.remove(whole);
        if (whole.waits()) {
            transition.tell(new StateChange.ManySettled(whole.name()));
        }
    }

    /** Removes a hold. Its session cannot use the name again. A hold with its own session can be created again. */
    private void useUp(HoldEntry entry, EndReason reason, Transition transition) {
        if (timed.has(entry.key())) {
            timed.end(findOrNew(entry.key().lock()), reason, transition);
            return;
        }
        if (!entry.ownsSession()) {
            entry.session().usedUp().add(entry.key());
        }
        leave(entry, reason, transition);
    }

    /** Removes a hold, and ends its own session if it has one. The client may use the name again. */
    private void leave(HoldEntry entry, EndReason reason, Transition transition) {
        if (entry.ownsSession()) {
            transition.end(entry.session(), reason);
        } else {
            entry.session().remove(entry.key());
            remove(entry.key(), entry.session(), reason, transition);
        }
    }

    LockPlace remove(HoldKey key, SessionEntry of, EndReason reason, Transition transition) {
        LockEntry lock = find(key.lock()).orElseThrow();
        LockPlace place = lock.find(key.hold()).orElseThrow();
        tellOfEnd(lock.seen(key.hold()).orElseThrow(), reason, of, transition);
        if (place instanceof Holder holder) {
            transition.lose(lock, holder);
            contexts.removed(holder);
        }
        lock.remove(key.hold());
        sessions.meter().work(1);
        sessions.meter().shrink(EntrySizes.hold(key.hold()));
        holds--;
        transition.touch(lock);
        if (place instanceof Waiter) {
            transition.tell(new StateChange.HoldSettled(key.lock(), key.hold()));
        }
        return place;
    }

    private static void tellOfEnd(HoldView hold, EndReason reason, SessionEntry session, Transition transition) {
        if (hold.state() instanceof HoldView.State.Waiting) {
            ClusterEvents.ended("lock.abandoned", hold, session, transition);
            return;
        }
        switch (reason) {
            case CLOSED -> ClusterEvents.ended("lock.released", hold, session, transition);
            case EXPIRED -> ClusterEvents.ended("lock.expired", hold, session, transition);
            case BROKEN -> ClusterEvents.broken(hold, transition);
        }
    }

    /** Returns the holds that the session belongs to: none, one, or all parts of a hold of several locks. */
    private Set<HoldKey> owned(SessionEntry session) {
        return session.holds().stream()
                .filter(key -> session.isOwnOf(key)
                        || many.whole(key).filter(MultiHoldEntry::ownsSession).isPresent())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Removes the holds of a session that has ended. If it expired, lock delays may begin. */
    void sessionEnded(SessionEntry session, EndReason reason, Transition transition) {
        Set<HoldKey> owned = reason == EndReason.BROKEN ? owned(session) : Set.of();
        for (HoldKey key : session.holds()) {
            many.whole(key).ifPresent(whole -> forget(whole, transition));
            boolean isBroken = reason == EndReason.BROKEN && owned.contains(key);
            LockPlace place = remove(
                    key, session, reason == EndReason.BROKEN && !isBroken ? EndReason.CLOSED : reason, transition);
            boolean delayed = reason == EndReason.EXPIRED
                    && place instanceof Holder
                    && place.entry().lockDelay().isPositive();
            if (delayed) {
                find(key.lock()).orElseThrow().withhold(transition.position(), place.entry().lockDelay());
            }
        }
    }

    /** Removes a lock that nobody uses. A new one with its name still gets larger tokens, which are positions. */
    void forgetIfFree(LockEntry lock) {
        if (lock.isFree() && lock.delay().isEmpty()) {
            locks.remove(lock.name());
            byName.remove(lock.name().text());
            sessions.meter().shrink(EntrySizes.lock(lock.name()));
            left.remember(lock.name(), lock.left());
        }
    }

    private static Outcome seen(LockEntry lock, HoldName name) {
        HoldView hold = lock.seen(name).orElseThrow();
        return switch (hold.state()) {
            case HoldView.State.Held held -> new Outcome.Held(hold);
            case HoldView.State.Waiting waiting -> new Outcome.Waits(hold);
        };
    }

    /** Returns a page, which is shorter if its locks have many holds, or after {@link Pages#matching} a search. */
    List<LockEntry> page(Pages.Range range, Predicate<String> search) {
        return Pages.matching(Pages.page(byName, range, LockEntry::size), lock -> search.test(lock.name().text()));
    }

    Iterable<LockEntry> all() {
        return byName.values();
    }

    AwaitedLocks awaited() {
        return awaited;
    }

    ReleaseContexts<LockName> left() {
        return left;
    }

    HolderContexts contexts() {
        return contexts;
    }

    int count() {
        return locks.size();
    }

    int holds() {
        return holds;
    }

    /** Reports the running timeouts, lock by lock. */
    void tellRunning(Consumer<StateChange> tell) {
        all().forEach(lock -> lock.tellRunning(tell));
        many.tellRunning(tell);
    }

    /** Writes each session's holds in its order, which is also that of their removal; then the locks, by name. */
    void write(Writer out) {
        var numbered = new HoldNumbers();
        for (SessionEntry session : sessions.inOrder()) {
            out.number(session.holds().size());
            for (HoldKey key : session.holds()) {
                HoldEntry entry = find(key).orElseThrow().entry();
                numbered.add(entry);
                entry.write(out);
            }
        }
        out.number(locks.size());
        all().forEach(lock -> lock.write(numbered, out));
    }

    /** Reads the locks into an empty table. The sessions must have been read before. */
    void read(Reader in) {
        var numbered = new HoldNumbers();
        for (SessionEntry session : sessions.inOrder()) {
            int count = in.count();
            for (int i = 0; i < count; i++) {
                var entry = HoldEntry.read(session, in);
                numbered.add(entry);
                session.add(entry.key());
                sessions.meter().grow(EntrySizes.hold(entry.key().hold()));
            }
        }
        holds = numbered.count();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var lock = LockEntry.read(numbered, quotas, in);
            if (!byName.isEmpty() && byName.lastKey().compareTo(lock.name().text()) >= 0) {
                throw Reader.malformed(lock + " is not in the order of names");
            }
            put(lock);
            awaited.note(lock);
        }
    }

    /** Writes what the earlier holders knew, of each lock by name, then of the locks that are no longer stored. */
    void writeLeft(Writer out) {
        all().forEach(lock -> Parts.writeShared(lock.left(), out));
        left.write(out, LockName::text);
    }

    void readLeft(Reader in) {
        all().forEach(lock -> leave(lock, Parts.sharedContext(in)));
        left.read(in, Parts::lock);
    }
}

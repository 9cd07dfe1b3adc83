package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.Durations;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A lock that has holders, waiting holds or a lock delay. */
final class LockEntry {

    private final LockName name;
    private final int mostHolders;
    /** Sorted by fencing token. */
    private Map<HoldName, LockPlace.Holder> holders = Map.of();

    private final LockQueue queue = new LockQueue();
    private Optional<Delay> delay = Optional.empty();
    private Optional<HoldView.End> end = Optional.empty();
    private Position newestGrant = Position.ZERO;
    private CausalContext left = CausalContext.EMPTY;

    LockEntry(LockName name, Quotas quotas) {
        this.name = name;
        this.mostHolders = quotas.locks().holders();
    }

    /** A lock delay. Nobody gets the lock until a decree ends the delay that began at {@code since}. */
    record Delay(Position since, Duration length) {

        Delay {
            Durations.check("a lock delay", length);
        }

        private static void write(Writer out, Delay delay) {
            out.number(delay.since.number()).duration(delay.length);
        }

        private static Delay read(Reader in) {
            return new Delay(Parts.position(in), in.duration());
        }
    }

    LockName name() {
        return name;
    }

    Collection<LockPlace.Holder> holders() {
        return Collections.unmodifiableCollection(holders.values());
    }

    LockQueue queue() {
        return queue;
    }

    Optional<Delay> delay() {
        return delay;
    }

    /** Returns the end time of its only holder, if that is one of the {@link TimedHolds}. */
    Optional<HoldView.End> end() {
        return end;
    }

    void endAt(Optional<HoldView.End> time) {
        end = time;
    }

    Position newestGrant() {
        return newestGrant;
    }

    /** Returns what the earlier holders knew when they released the lock. */
    CausalContext left() {
        return left;
    }

    /** Returns all contexts that are stored here: {@link #left}, and those of the holders. */
    List<CausalContext> contexts() {
        return Stream.concat(Stream.of(left), holders.values().stream().flatMap(holder -> holder.context().stream()))
                .toList();
    }

    void leave(CausalContext context) {
        left = context;
    }

    Optional<LockPlace> find(HoldName hold) {
        LockPlace.Holder holder = holders.get(hold);
        return holder != null ? Optional.of(holder) : queue.find(hold).map(waiter -> waiter);
    }

    /** Returns whether a new hold gets the lock at once, without overtaking any other. */
    boolean admits(LockMode mode) {
        return queue.isEmpty() && delay.isEmpty() && fits(mode);
    }

    /** Returns whether the lock's holders allow another one in this mode. */
    boolean fits(LockMode mode) {
        if (holders.isEmpty()) {
            return true;
        }
        boolean alike = first().entry().mode().equals(mode);
        return switch (mode) {
            case LockMode.Exclusive() -> false;
            case LockMode.Shared() -> alike && holders.size() < mostHolders;
            case LockMode.Permit(int permits) -> alike && holders.size() < Math.min(permits, mostHolders);
        };
    }

    /** Returns the mode in which the lock is held or waited for; empty if nobody uses it. */
    Optional<LockMode> usedIn() {
        Optional<? extends LockPlace> any =
                holders.isEmpty() ? queue.first() : Optional.of(first());
        return any.map(place -> place.entry().mode());
    }

    /** Returns the number of permits with which the lock is held or waited for; empty in other modes. */
    Optional<Integer> permitsInUse() {
        return usedIn().flatMap(
                mode -> mode instanceof LockMode.Permit(int permits) ? Optional.of(permits) : Optional.empty());
    }

    void grant(HoldEntry entry, Transition transition) {
        boolean alone = entry.mode() instanceof LockMode.Exclusive;
        StateInvariant.TOKEN_GROWS.check(
                transition.position().isAfter(newestGrant) || (!alone && transition.position().equals(newestGrant)),
                () -> "lock " + name + " granted at " + transition.position() + " after a grant at " + newestGrant);
        StateInvariant.ONE_HOLDER.check(
                fits(entry.mode()), () -> "lock " + name + " granted to " + entry + " beside " + holders.values());
        newestGrant = transition.position();
        put(LockPlace.Holder.grantedAt(transition.position(), transition.at(), entry));
    }

    /** Gives a holder a context that later releases do not change. */
    void fixContext(HoldName hold, CausalContext context) {
        LockPlace.Holder before = Objects.requireNonNull(holders.get(hold));
        put(new LockPlace.Holder(before.entry(), before.state(), Optional.of(context)));
    }

    private LockPlace.Holder first() {
        return holders.values().iterator().next();
    }

    void put(LockPlace.Holder holder) {
        holders = SmallMaps.with(holders, holder.entry().key().hold(), holder);
    }

    void remove(HoldName hold) {
        if (holders.containsKey(hold)) {
            holders = SmallMaps.without(holders, hold);
        } else {
            queue.remove(hold);
        }
    }

    /** Returns the first waiting hold, if it can get the lock now. */
    Optional<LockPlace.Waiter> successor() {
        return delay.isPresent() ? Optional.empty() : queue.first().filter(waiter -> fits(waiter.entry().mode()));
    }

    /** Starts a lock delay. It is at least as long as one that is already running. */
    void withhold(Position since, Duration length) {
        Duration longest = delay.map(Delay::length).filter(other -> other.compareTo(length) > 0).orElse(length);
        delay = Optional.of(new Delay(since, longest));
    }

    void lift() {
        delay = Optional.empty();
    }

    boolean isFree() {
        return holders.isEmpty() && queue.isEmpty();
    }

    /** Returns the largest token of the holders. */
    Optional<FencingToken> token() {
        return holders.values().stream()
                .skip(Math.max(0, holders.size() - 1))
                .findFirst()
                .map(newest -> newest.state().token());
    }

    boolean isHeldWith(FencingToken token) {
        return holders.values().stream().anyMatch(holder -> holder.state().token().equals(token));
    }

    /** Returns the answer to a request that cannot get the lock now. */
    Outcome unavailable() {
        return new Outcome.LockUnavailable(
                seenHolders(Outcome.MOST_HOLDERS), queue.length(), delay().map(Delay::length));
    }

    Optional<HoldView> seen(HoldName hold) {
        LockPlace.Holder holder = holders.get(hold);
        return holder != null ? Optional.of(seen(holder)) : queue.seen(hold);
    }

    private HoldView seen(LockPlace.Holder holder) {
        return holder.entry().seen(holder.state(), holder.context().orElse(left), end);
    }

    /** Returns the first {@code limit} holders. */
    List<HoldView> seenHolders(int limit) {
        return holders.values().stream().limit(limit).map(this::seen).toList();
    }

    LockView seen() {
        return new LockView(name, seenHolders(mostHolders), queue.seen(), delay.map(Delay::length));
    }

    /** Returns how many holds {@link #seen} has. */
    int size() {
        return holders.size() + queue.length();
    }

    /** Reports the running timeouts: waits with a limit, and a lock delay. */
    void tellRunning(Consumer<StateChange> tell) {
        for (LockPlace.Waiter waiter : queue.all()) {
            if (waiter.waiting() instanceof Waiting.AtMost(var limit)) {
                tell.accept(new StateChange.HoldWaits(name, waiter.entry().key().hold(), waiter.attempt(), limit));
            }
        }
        delay.ifPresent(running -> tell.accept(new StateChange.DelayBegan(name, running.since(), running.length())));
    }

    void write(HoldNumbers holds, Writer out) {
        out.text(name.text()).number(newestGrant.number()).optional(delay, Delay::write);
        Collection<LockPlace.Holder> ofSessions = end.isPresent() ? List.of() : holders.values();
        out.number(ofSessions.size());
        ofSessions.forEach(holder -> holder.write(out.number(holds.numberOf(holder.entry()))));
        out.number(queue.length());
        queue.all().forEach(waiter -> waiter.write(out.number(holds.numberOf(waiter.entry()))));
    }

    static LockEntry read(HoldNumbers holds, Quotas quotas, Reader in) {
        var lock = new LockEntry(Parts.lock(in), quotas);
        lock.newestGrant = Parts.position(in);
        lock.delay = in.optional(Delay::read);
        int held = in.count();
        for (int i = 0; i < held; i++) {
            HoldEntry entry = lock.newcomer(holds, in);
            lock.put(LockPlace.Holder.read(entry, in));
        }
        int waiting = in.count();
        for (int i = 0; i < waiting; i++) {
            lock.queue.add(LockPlace.Waiter.read(lock.newcomer(holds, in), in));
        }
        return lock;
    }

    private HoldEntry newcomer(HoldNumbers holds, Reader in) {
        HoldEntry entry = holds.get(in.count());
        if (!entry.key().lock().equals(name)) {
            throw Reader.malformed(entry.key() + " at " + this);
        }
        if (find(entry.key().hold()).isPresent()) {
            throw Reader.malformed(entry.key() + " twice at " + this);
        }
        return entry;
    }

    @Override
    public String toString() {
        return "lock " + name;
    }

    /** Whether a hold has its lock or waits for it. */
    sealed interface LockPlace {

        HoldEntry entry();

        /**
         * The hold has the lock.
         *
         * @param context empty if it is that of the lock, see {@link HolderContexts}
         */
        record Holder(HoldEntry entry, HoldView.State.Held state, Optional<CausalContext> context)
                implements LockPlace {

            static Holder grantedAt(Position position, Instant at, HoldEntry entry) {
                var state = new HoldView.State.Held(FencingToken.grantedAt(position), position, at);
                return new Holder(entry, state, Optional.empty());
            }

            /** Writes all but the hold and the context. The token is the position. */
            void write(Writer out) {
                out.number(state.position().number()).instant(state.at());
            }

            static Holder read(HoldEntry entry, Reader in) {
                return grantedAt(Parts.position(in), in.instant(), entry);
            }
        }

        /**
         * The hold waits in the queue.
         *
         * @param attempt the hold's newest request; only that one can remove it from the queue again
         */
        record Waiter(HoldEntry entry, AttemptId attempt, Waiting waiting) implements LockPlace {

            /** Writes all but the hold. */
            void write(Writer out) {
                Parts.write(waiting, out.bits(attempt.number()));
            }

            static Waiter read(HoldEntry entry, Reader in) {
                return new Waiter(entry, Parts.attempt(in), Parts.waiting(in));
            }
        }
    }
}

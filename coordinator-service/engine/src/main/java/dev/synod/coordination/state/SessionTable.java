package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command.OpenSession;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.ProcessTable;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Stores the open sessions, and the newest of those that have ended. */
final class SessionTable {

    private static final SessionPurpose ANONYMOUS = new SessionPurpose.OfClient(Optional.empty());

    private final Quotas quotas;
    private final SequencedMap<SessionId, SessionEntry> open = new LinkedHashMap<>();
    private final NavigableMap<String, SessionEntry> byName = new TreeMap<>();
    private final Map<OpeningKey, SessionEntry> byKey = new LinkedHashMap<>();
    private final EndedSessions ended;
    private final ProcessTable processes;
    private final StateMeter meter;
    private final ClusterBeginning beginning = new ClusterBeginning();

    SessionTable(Quotas quotas, ProcessTable processes) {
        this.quotas = quotas;
        this.processes = processes;
        this.meter = new StateMeter(processes::bytes);
        this.ended = new EndedSessions(quotas.sessions().ended(), meter);
    }

    Quotas quotas() {
        return quotas;
    }

    /** An idempotency key with its process and caller, because two of them may choose the same key. */
    private record OpeningKey(ProcessName process, Optional<String> caller, String key)
            implements Comparable<OpeningKey> {

        private static final Comparator<OpeningKey> ORDER = Comparator.comparing(OpeningKey::key)
                .thenComparing(OpeningKey::process)
                .thenComparing(opening -> opening.caller().orElse(""));

        @Override
        public int compareTo(OpeningKey other) {
            return ORDER.compare(this, other);
        }
    }

    /** A session of the backup has no key, so that a repeated request opens a new one. */
    private Optional<OpeningKey> key(SessionEntry session) {
        return session.purpose() instanceof SessionPurpose.OfClient(Optional<String> key) && !isOfBackup(session.id())
                ? key.map(text -> new OpeningKey(session.id().process(), session.caller(), text))
                : Optional.empty();
    }

    ClusterBeginning beginning() {
        return beginning;
    }

    /** Returns whether a session was opened before this cluster began. */
    boolean isOfBackup(SessionId id) {
        return beginning.isAfter(id);
    }

    boolean hasAnyOfBackup() {
        return !open.isEmpty() && isOfBackup(open.firstEntry().getKey());
    }

    Supplier<Outcome> open(OpenSession asked, Transition transition, SessionViews views) {
        Optional<SessionEntry> before =
                asked.key().map(key -> byKey.get(new OpeningKey(asked.process(), transition.caller(), key)));
        if (before.isPresent()) {
            return again(asked, before.get(), views, transition);
        }
        if (isFull()) {
            return this::quotaReached;
        }
        var purpose = new SessionPurpose.OfClient(asked.key());
        var opening = new SessionEntry.Opening(asked.ttl(), asked.metadata(), purpose, transition.caller());
        Optional<Outcome> refusal = meter.refusal(EntrySizes.session(asked.process(), opening));
        if (refusal.isPresent()) {
            return refusal::get;
        }
        SessionEntry session = begin(asked.process(), opening, transition);
        key(session).ifPresent(key -> byKey.put(key, session));
        return () -> new Outcome.SessionOpened(views.session(session));
    }

    private static Supplier<Outcome> again(
            OpenSession asked, SessionEntry before, SessionViews views, Transition transition) {
        if (!before.ttl().equals(asked.ttl()) || !before.metadata().equals(asked.metadata())) {
            return () -> new Outcome.KeyReused(asked.key().orElseThrow());
        }
        transition.concern(before);
        return () -> new Outcome.SessionOpened(views.session(before));
    }

    /** Opens a session for one hold or candidate. The caller must check {@link #isFull} first. */
    SessionEntry openOwn(Owner.OwnSession owner, SessionPurpose purpose, Transition transition) {
        var opening = new SessionEntry.Opening(owner.ttl(), Map.of(), purpose, transition.caller());
        return begin(owner.process(), opening, transition);
    }

    private SessionEntry begin(ProcessName process, SessionEntry.Opening opening, Transition transition) {
        var id = new SessionId(process, transition.position());
        var session = new SessionEntry(id, opening, transition.at(), this);
        session.know(transition.told());
        put(session);
        transition.concern(session);
        transition.tell(new StateChange.SessionBegan(id, opening.ttl()));
        ClusterEvents.session("session.opened", session, transition);
        return session;
    }

    private void put(SessionEntry session) {
        meter.grow(session.size() - session.usedUp().bytes()); // the released holds were counted as they were read
        open.put(session.id(), session);
        byName.put(session.process(), session);
    }

    /** Returns the refusal if there is no memory for a hold or candidate of this size, with a session of its own. */
    Optional<Outcome> refusal(Owner owner, long bytes) {
        return meter.refusal(bytes + switch (owner) {
            case Owner.InSession in -> 0;
            case Owner.OwnSession(var process, var ttl) -> EntrySizes.session(
                    process, new SessionEntry.Opening(ttl, Map.of(), ANONYMOUS, Optional.empty()));
        });
    }

    boolean isFull() {
        return open.size() >= quotas.sessions().open();
    }

    Outcome quotaReached() {
        return new Outcome.QuotaReached("limit reached: " + quotas.sessions().open() + " open sessions of all callers."
                + " Close some, or let each process use one session for all its holds.");
    }

    /** Returns the refusal if an open session would own more of these than one session may. */
    Optional<Outcome> ownedReached(Owner owner, ToIntFunction<SessionEntry> wanted, String what) {
        int most = quotas.sessions().owned();
        return owner instanceof Owner.InSession(var id)
                ? find(id).filter(session -> wanted.applyAsInt(session) > most)
                        .map(session -> new Outcome.QuotaReached("limit reached: " + most + " " + what
                                + " of session " + id + ". End some, or open another session."))
                : Optional.empty();
    }

    /** Returns whether the process is an open session, or one that may have been opened after {@code applied}. */
    boolean mayPublish(String process, Position applied) {
        int at = process.indexOf('@');
        return isOpen(process) || (at > 0 && Long.parseLong(process.substring(at + 1)) > applied.number());
    }

    /** Returns whether the process with this name in vector clocks is an open session. */
    boolean isOpen(String process) {
        return byName.containsKey(process);
    }

    /** Adds what earlier holders or leaders knew to the clock of the next one. Returns it to be stored again. */
    CausalContext handedOn(CausalContext left, SessionEntry to) {
        if (left.isEmpty()) {
            return left;
        }
        hear(to, left);
        return trimmed(left);
    }

    /** Adds what somebody else knows to a session's clock. */
    void hear(SessionEntry session, CausalContext told) {
        session.know(merge(session.known(), told, session.process()));
    }

    /** Adds what a session knows, which had a lock or led an election, to what earlier ones knew. */
    CausalContext left(CausalContext before, SessionEntry by) {
        by.know(trimmed(by.known())); // once, for all locks that it leaves
        return merge(before, by.known(), "");
    }

    /** Leaves out retired processes, unless memory is full: many entries may share the context, but not its copies. */
    private CausalContext trimmed(CausalContext stored) {
        return meter.withholds(0) ? stored : processes.live(stored);
    }

    /** A context can be several times as large as its session or lock. A floor is small, and keeps the order. */
    private CausalContext merge(CausalContext one, CausalContext other, String own) {
        return meter.withholds(0) ? processes.mergeToFloor(one, other, own) : processes.merge(one, other, own);
    }

    /** Removes a session, and stores where it ended. The caller removes its holds, candidacies and runs. */
    void end(SessionEntry session, EndReason reason, Transition transition) {
        remove(session);
        ClusterEvents.session(reason == EndReason.EXPIRED ? "session.expired" : "session.closed", session, transition);
        processes.ended(session.process());
        ended.remember(session, transition.position());
        transition.tell(new StateChange.SessionOver(session.id()));
    }

    /** Removes a session without a trace. */
    void remove(SessionEntry session) {
        open.remove(session.id());
        byName.remove(session.process());
        key(session).ifPresent(byKey::remove);
        meter.shrink(session.size());
        session.end();
    }

    /** Returns the meter that all tables of the state share. */
    StateMeter meter() {
        return meter;
    }

    Optional<SessionEntry> find(SessionId id) {
        return Optional.ofNullable(open.get(id));
    }

    /** Returns the open session with this name in vector clocks. */
    Optional<SessionEntry> findProcess(String process) {
        return Optional.ofNullable(byName.get(process));
    }

    /** Returns the outcome for a command that names a session that is not open. */
    Outcome notOpen(SessionId id) {
        Optional<Position> end = ended.of(id);
        if (end.isPresent()) {
            return new Outcome.SessionEnded(id, end.get());
        }
        return ended.mayHaveForgotten(id) ? new Outcome.SessionForgotten(id) : new Outcome.NoSuchSession(id);
    }

    EndedSessions ended() {
        return ended;
    }

    List<SessionEntry> page(Pages.Range range) {
        return Pages.page(
                byName, range, session -> 1 + session.holds().size() + session.candidacies().size());
    }

    Iterable<SessionEntry> all() {
        return byName.values();
    }

    /** Returns the sessions in the order in which they were opened. */
    Iterable<SessionEntry> inOrder() {
        return open.values();
    }

    int count() {
        return open.size();
    }

    /** Reports each session with its time to live. */
    void tellRunning(Consumer<StateChange> tell) {
        open.values().forEach(session -> tell.accept(new StateChange.SessionBegan(session.id(), session.ttl())));
    }

    void write(Writer out) {
        out.number(open.size());
        open.values().forEach(session -> session.write(out));
        ended.write(out);
    }

    /** Reads the sessions into an empty table. */
    void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var session = SessionEntry.read(in, this);
            Position newest = open.isEmpty() ? Position.ZERO : open.lastEntry().getKey().opened();
            if (!session.id().opened().isAfter(newest)) {
                throw Reader.malformed(session + " is not in the order of opening");
            }
            put(session);
        }
        ended.read(in);
    }

    /** Finds the sessions' keys. Call this when the {@link #beginning} has been read, or has changed. */
    void indexKeys() {
        byKey.clear();
        open.values().forEach(session -> key(session).ifPresent(key -> {
            if (byKey.put(key, session) != null) {
                throw Reader.malformed(session + " has the key of another");
            }
        }));
    }
}

package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.TopicUsage;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.CursorTable;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.event.FormerNames;
import dev.synod.coordination.event.ProcessTable;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.AnsweredKeys.Answered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Publishes the events of sessions, and stores the cursors of consumers. */
final class EventPublisher {

    private static final String DELETE_SOME = ". Delete some that are no longer used.";

    private final EventLimits bounds;
    private final SessionTable sessions;
    private final ProcessTable processes;
    private final FormerNames<Long> former;
    private final TopicTable topics;
    private final CursorTable cursors;

    EventPublisher(EventLimits bounds, SessionTable sessions, ProcessTable processes) {
        this.bounds = bounds;
        this.sessions = sessions;
        this.processes = processes;
        former = new FormerNames<>(sessions.quotas().formerNames(), sessions.meter());
        topics = new TopicTable(bounds, processes, sessions.meter(), former);
        cursors = new CursorTable(sessions.meter());
    }

    /** The names of deleted topics. */
    FormerNames<Long> former() {
        return former;
    }

    TopicTable topics() {
        return topics;
    }

    CursorTable cursors() {
        return cursors;
    }

    Supplier<Outcome> publish(Command.Publish asked, Transition transition) {
        Optional<SessionEntry> session = sessions.find(asked.session());
        if (session.isEmpty()) {
            return () -> sessions.notOpen(asked.session());
        }
        transition.concern(session.get());
        Outcome outcome = asked.keys().isEmpty()
                ? asked.key()
                        .flatMap(key -> again(key, asked, session.get()))
                        .orElseGet(() -> publishNew(asked, session.get(), transition))
                : each(asked, session.get(), transition);
        return () -> outcome;
    }

    /**
     * Publishes events with a key for each. Finds those that were published before, and publishes the others or none.
     */
    private Outcome each(Command.Publish asked, SessionEntry session, Transition transition) {
        Map<String, StampedEvent> events = new LinkedHashMap<>();
        Map<String, Command.Publish> fresh = new LinkedHashMap<>();
        for (int i = 0; i < asked.drafts().size(); i++) {
            String key = asked.keys().get(i);
            var alone = new Command.Publish(
                    asked.session(), asked.topic(), List.of(asked.drafts().get(i)), Optional.of(key));
            Command.Publish twin = fresh.get(key);
            if (twin != null && !twin.equals(alone)) {
                return new Outcome.KeyReused(key);
            }
            Optional<Outcome> before = twin == null ? again(key, alone, session) : Optional.empty();
            if (before.isEmpty()) {
                fresh.put(key, alone);
            } else if (before.get() instanceof Outcome.Published(var found)) {
                events.put(key, found.get(0));
            } else {
                return before.get();
            }
        }
        Outcome outcome = publishNew(fresh, asked, session, transition);
        if (!(outcome instanceof Outcome.Published(var published))) {
            return outcome;
        }
        int next = 0;
        for (String key : fresh.keySet()) {
            events.put(key, published.get(next++));
        }
        return new Outcome.Published(
                asked.keys().stream().map(key -> Objects.requireNonNull(events.get(key))).toList());
    }

    /** Publishes these events, and stores each key with its event. */
    private Outcome publishNew(
            Map<String, Command.Publish> fresh, Command.Publish asked, SessionEntry session, Transition transition) {
        if (fresh.isEmpty()) {
            return new Outcome.Published(List.of());
        }
        List<EventDraft> drafts = fresh.values().stream().map(alone -> alone.drafts().get(0)).toList();
        var together = new Command.Publish(asked.session(), asked.topic(), drafts, Optional.empty());
        Outcome outcome = publishNew(together, session, transition);
        if (outcome instanceof Outcome.Published(var published)) {
            int next = 0;
            for (var one : fresh.entrySet()) {
                long sequence = published.get(next++).sequence();
                var answered = new Answered(published.get(0).topic(), sequence, 1, print(one.getValue()));
                session.keys().remember(one.getKey(), answered);
            }
        }
        return outcome;
    }

    /** Returns the earlier result for a key; empty if the key is new. */
    private Optional<Outcome> again(String key, Command.Publish asked, SessionEntry session) {
        Optional<Answered> answered = session.keys().find(key);
        if (answered.isEmpty()) {
            return session.keys().isForgotten(key) ? Optional.of(new Outcome.KeyForgotten(key)) : Optional.empty();
        }
        Answered first = answered.get();
        if (!first.topic().equals(asked.topic()) || first.print() != print(asked)) {
            return Optional.of(new Outcome.KeyReused(key));
        }
        List<StampedEvent> events = topics.events(first.topic(), first.first() - 1, first.count());
        boolean areKept = events.size() == first.count() && events.get(0).sequence() == first.first();
        return Optional.of(areKept ? new Outcome.Published(events) : new Outcome.KeyForgotten(key));
    }

    private static long print(Command.Publish asked) {
        var print = new Fingerprint().add(asked.drafts().size());
        for (EventDraft draft : asked.drafts()) {
            print.add(draft.type()).add(draft.key().isPresent() ? 1 : 0).add(draft.key().orElse(""));
            print.add(draft.data().bytes()).add(draft.causes().size());
            draft.causes().forEach(cause -> print.add(cause.process()).add(cause.number()));
        }
        return print.value();
    }

    private Outcome publishNew(Command.Publish asked, SessionEntry session, Transition transition) {
        Optional<Outcome> bound = bound(asked, session, transition);
        if (bound.isPresent()) {
            return bound.get();
        }
        var heard = new ArrayList<CausalContext>();
        CausalContext known = processes.live(session.known());
        for (EventDraft draft : asked.drafts()) {
            sessions.meter().work(1 + draft.causes().size());
            CausalContext told = CausalContext.EMPTY;
            for (EventId cause : draft.causes()) {
                Optional<StampedEvent> event = topics.find(cause);
                if (event.isEmpty() && !processes.knows(known, cause)) {
                    return new Outcome.NoSuchEvent(cause);
                }
                told = event.isEmpty() ? told : told.union(event.get().stamp().context());
            }
            heard.add(told);
            known = known.union(processes.live(told));
        }
        Optional<Outcome> refusal = topics.makeRoom(asked.topic(), asked.drafts(), known.vector().size());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!topics.names().contains(asked.topic().text())) {
            topics.creators().created(asked.topic().text(), session.caller());
        }
        List<StampedEvent> published = stamp(asked, session, heard, transition);
        StampedEvent first = published.get(0);
        asked.key().ifPresent(key -> session.keys().remember(
                key, new Answered(first.topic(), first.sequence(), published.size(), print(asked))));
        return new Outcome.Published(published);
    }

    private Optional<Outcome> bound(Command.Publish asked, SessionEntry session, Transition transition) {
        if (!topics.names().contains(asked.topic().text()) && limitOfTopics(session.caller()).isPresent()) {
            // Any caller may have the place of a silent topic: that leaves as many free places as before.
            boolean replaces = topics.deleteSilent(cursors, transition.at());
            Optional<String> limit = limitOfTopics(replaces ? Optional.empty() : session.caller());
            if (limit.isPresent()) {
                return Optional.of(new Outcome.QuotaReached(
                        "limit reached: " + limit.get() + DELETE_SOME));
            }
        }
        return topics.backlog().map(Outcome.BacklogFull::new);
    }

    /** Returns the limit that keeps a caller from creating a topic; empty if none does. */
    private Optional<String> limitOfTopics(Optional<String> known) {
        int free = bounds.topics() - topics.names().size();
        if (free <= 0) {
            return Optional.of(bounds.topics() + " topics of all callers");
        }
        return known.filter(caller -> topics.creators().hasReachedShare(caller, free))
                .map(caller -> topics.creators().count(caller) + " topics of caller " + caller + ", which is its share"
                        + " of " + bounds.topics());
    }

    TopicUsage usage() {
        int count = topics.names().size();
        return new TopicUsage(count, bounds.topics(), topics.creators().ofMost(count));
    }

    /**
     * Stamps and publishes the events one by one. The first may push an old event out of the topic and so retire its
     * process, which later stamps must then leave out.
     */
    private List<StampedEvent> stamp(
            Command.Publish asked, SessionEntry session, List<CausalContext> heard, Transition transition) {
        var published = new ArrayList<StampedEvent>();
        for (EventDraft draft : asked.drafts()) {
            sessions.hear(session, heard.get(published.size()));
            CausalStamp stamp = processes.stamp(session.process(), session.known());
            session.know(stamp.context());
            published.add(topics.publish(asked.topic(), draft, stamp, transition.moment()));
        }
        transition.tell(new StateChange.TopicGrew(asked.topic()));
        return List.copyOf(published);
    }

    /** See {@link CoordinationState#known}. */
    CausalContext known(CausalContext told, List<StampedEvent> read, Position applied) {
        CausalContext both = told.union(contextOf(read));
        VectorClock live = processes.live(both).vector();
        VectorClock vector = both.vector().retain(name -> live.of(name) > 0 || sessions.mayPublish(name, applied));
        return processes.shortened(new CausalContext(both.lamport(), vector), "");
    }

    /** Joins halves, since one event after the other would copy the growing vector for each publisher. */
    private static CausalContext contextOf(List<StampedEvent> events) {
        int half = events.size() / 2;
        if (half == 0) {
            return events.isEmpty() ? CausalContext.EMPTY : events.getFirst().stamp().context();
        }
        return contextOf(events.subList(0, half)).union(contextOf(events.subList(half, events.size())));
    }

    Supplier<Outcome> putCursor(Command.PutCursor asked) {
        long last = topics.seen(asked.topic()).last();
        if (asked.sequence() > last) {
            return () -> new Outcome.BeyondLast(last);
        }
        var cursor = new CursorTable.Cursor(asked.topic(), asked.consumer());
        Optional<Long> before = cursors.find(asked.topic(), asked.consumer());
        if (before.isEmpty() && cursors.count() >= bounds.cursors()) {
            return () -> new Outcome.QuotaReached(
                    "limit reached: " + bounds.cursors() + " cursors of all topics" + DELETE_SOME);
        }
        if (before.isEmpty() && cursors.isFullFor(asked.topic())) {
            return () -> new Outcome.QuotaReached("limit reached: " + CursorTable.MOST_OF_ONE_TOPIC
                    + " cursors of topic " + asked.topic() + DELETE_SOME);
        }
        Optional<Outcome> refusal = before.isEmpty() ? sessions.meter().refusal(cursor.size()) : Optional.empty();
        if (refusal.isPresent()) {
            return refusal::get;
        }
        boolean isBack = asked.sequence() < before.orElse(0L);
        if (!isBack || asked.rewind() == Command.Rewind.ALLOWED) {
            cursors.put(cursor, asked.sequence());
        }
        long stands = cursors.find(asked.topic(), asked.consumer()).orElseThrow();
        return () -> new Outcome.CursorStands(stands);
    }

    Supplier<Outcome> forgetCursor(Command.ForgetCursor asked) {
        cursors.forget(new CursorTable.Cursor(asked.topic(), asked.consumer()));
        return Outcome.Done::new;
    }

    Supplier<Outcome> delete(Command.DeleteTopic asked) {
        for (var next = cursors.firstOf(asked.topic()); next.isPresent(); next = cursors.firstOf(asked.topic())) {
            cursors.forget(next.get());
        }
        topics.delete(asked.topic());
        return Outcome.Done::new;
    }

    Supplier<Outcome> archiveReached(Command.ArchiveReached asked, Transition transition) {
        // The archive cannot have later events, whatever it reports: they would be trimmed without being archived.
        topics.archived(asked.through().map(through -> earlier(through, transition.position())));
        return Outcome.Done::new;
    }

    private static Position earlier(Position one, Position other) {
        return one.isAfter(other) ? other : one;
    }

    Supplier<Outcome> keepEvents(Command.KeepEvents asked) {
        topics.keep(new TopicTable.Window(asked.events(), asked.bytes()));
        return Outcome.Done::new;
    }

    /** Writes the topics and cursors, then each session's clock and idempotency keys. */
    void write(Writer out) {
        topics.write(out);
        cursors.write(out);
        sessions.inOrder().forEach(session -> session.writeClock(out));
    }

    /** Reads the events into an empty instance. The sessions must have been read before. */
    void read(Reader in) {
        topics.read(in);
        cursors.read(in);
        sessions.inOrder().forEach(session -> session.readClock(in));
    }
}

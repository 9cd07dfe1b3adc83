package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.Rules;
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
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.AnsweredKeys.Answered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Publishes the events of sessions, each request at most once. */
final class EventPublisher {

    static final String DELETE_SOME = ". Delete some that are no longer used.";

    private final EventLimits bounds;
    private final SessionTable sessions;
    private final ProcessTable processes;
    private final FormerNames<Long> former;
    private final TopicTable topics;
    private final Cursors cursors;
    private final PublishKeys keys;
    private final Lanes lanes;
    private final Sources sources;
    private final EventRoom room;

    /** @param left the contexts of released locks and former leaders, which give way to events */
    EventPublisher(EventLimits bounds, SessionTable sessions, ProcessTable processes, List<ReleaseContexts<?>> left) {
        this.bounds = bounds;
        this.sessions = sessions;
        this.processes = processes;
        former = new FormerNames<>(sessions.quotas().formerNames(), sessions.meter());
        topics = new TopicTable(bounds, processes, sessions.meter(), former);
        cursors = new Cursors(bounds.cursors(), sessions.meter(), topics);
        keys = new PublishKeys(sessions);
        lanes = new Lanes(sessions);
        sources = new Sources(sessions.meter(), processes);
        room = new EventRoom(sessions.meter(), topics, keys, left);
    }

    /** Returns its parts that only feature level 12 fills. */
    List<StateSection> sections() {
        return List.of(cursors, keys, lanes, sources);
    }

    /** The names of deleted topics. */
    FormerNames<Long> former() {
        return former;
    }

    TopicTable topics() {
        return topics;
    }

    Cursors cursors() {
        return cursors;
    }

    void sessionEnded(SessionId session) {
        keys.sessionEnded(session);
        lanes.sessionEnded(session);
    }

    Supplier<Outcome> publish(Command.Publish asked, Transition transition) {
        return inSession(asked, transition, session -> {
            if (!asked.keys().isEmpty()) {
                return each(asked, session, transition);
            }
            return asked.key()
                    .map(key -> withKey(new PublishKeys.Key(session.process(), key), asked, session, transition))
                    .orElseGet(() -> publishNew(asked, session, Extra.of(0), transition));
        });
    }

    Supplier<Outcome> publish(Command.PublishOnce once, Transition transition) {
        Command.Publish asked = once.publish();
        return inSession(asked, transition, session -> switch (once.id()) {
            case PublishId.InLane id -> inLane(id, asked, session, transition);
            case PublishId.KeyOfTopic(var key) ->
                withKey(new PublishKeys.Key(asked.topic().text(), key), asked, session, transition);
            case PublishId.OfSource id -> ofSource(id, asked, session, transition);
        });
    }

    private Supplier<Outcome> inSession(
            Command.Publish asked, Transition transition, Function<SessionEntry, Outcome> publish) {
        Optional<SessionEntry> session = sessions.find(asked.session());
        if (session.isEmpty()) {
            return () -> sessions.notOpen(asked.session());
        }
        transition.concern(session.get());
        keys.expire(asked.keys().size(), transition.at());
        Outcome outcome = publish.apply(session.get());
        return () -> outcome;
    }

    private Outcome inLane(PublishId.InLane id, Command.Publish asked, SessionEntry session, Transition transition) {
        long print = print(asked.drafts());
        var last = lanes.last(session.id(), id.lane()).filter(before -> before.number() >= id.number());
        if (last.isPresent()) {
            Answered first = last.get().answered();
            return refusal(id.number(), last.get().number(), first.isOf(asked.topic(), print))
                    .orElseGet(() -> repeated(first));
        }
        var extra = Extra.of(lanes.growth(session.id(), id.lane(), asked.topic()));
        Outcome outcome = publishNew(asked, session, extra, transition);
        if (outcome instanceof Outcome.Published(var published)) {
            lanes.remember(session.id(), id.lane(), new Lanes.Numbered(id.number(), Answered.of(published, print)));
        }
        return outcome;
    }

    private Outcome ofSource(
            PublishId.OfSource id, Command.Publish asked, SessionEntry session, Transition transition) {
        var key = new Sources.Key(asked.topic(), id.source());
        long print = new Fingerprint().add(id.mark()).add(print(asked.drafts())).value();
        Optional<Sources.Batch> last = sources.last(key);
        CausalContext earlier = last.map(this::contextOf).orElse(CausalContext.EMPTY);
        if (last.isPresent() && last.get().number() >= id.number()) {
            Answered first = last.get().answered();
            sessions.hear(session, earlier);
            return refusal(id.number(), last.get().number(), first.print() == print)
                    .orElseGet(() -> new Outcome.BatchStored(first.first(), first.last(), true));
        }
        var extra = new Extra(last.isEmpty() ? key.size() : 0, earlier);
        Outcome outcome =
                sources.refusal(key, transition.at()).orElseGet(() -> publishNew(asked, session, extra, transition));
        if (!(outcome instanceof Outcome.Published(var published))) {
            return outcome;
        }
        var answered = Answered.of(published, print);
        sources.remember(
                new Sources.Key(answered.topic(), id.source()), // with the topic's own copy of its name
                new Sources.Batch(id.number(), answered, published.getLast().stamp().lamport(), transition.at()));
        return new Outcome.BatchStored(answered.first(), answered.last(), false);
    }

    /** Returns the refusal of a request whose number is not above the last one; empty if it is a repetition. */
    private static Optional<Outcome> refusal(long number, long last, boolean isSame) {
        if (number < last) {
            return Optional.of(new Outcome.NumberPassed(number, last));
        }
        return isSame ? Optional.empty() : Optional.of(new Outcome.NumberReused(number));
    }

    /** Returns a context that includes a batch. If its last event is no longer stored, a floor covers it. */
    private CausalContext contextOf(Sources.Batch batch) {
        long last = batch.answered().last();
        return topics.events(batch.answered().topic(), last - 1, 1).stream()
                .filter(event -> event.sequence() == last)
                .map(event -> event.stamp().context())
                .findFirst()
                .orElseGet(() ->
                        new CausalContext(batch.lamport(), VectorClock.EMPTY.withFloor(batch.lamport().time())));
    }

    private Outcome withKey(PublishKeys.Key key, Command.Publish asked, SessionEntry session, Transition transition) {
        long print = print(asked.drafts());
        Optional<Outcome> before = again(key, first -> first.isOf(asked.topic(), print), session);
        if (before.isPresent()) {
            return before.get();
        }
        Outcome outcome = publishNew(asked, session, Extra.of(keys.growth(key, asked.topic())), transition);
        if (outcome instanceof Outcome.Published(var published)) {
            keys.remember(key, Answered.of(published, print), session, transition.at());
        }
        return outcome;
    }

    /**
     * Publishes events with a key for each. Finds those that were published before, and publishes the others or none.
     */
    private Outcome each(Command.Publish asked, SessionEntry session, Transition transition) {
        Map<String, StampedEvent> events = new LinkedHashMap<>();
        Map<String, EventDraft> fresh = new LinkedHashMap<>();
        for (int i = 0; i < asked.drafts().size(); i++) {
            var key = new PublishKeys.Key(session.process(), asked.keys().get(i));
            EventDraft draft = asked.drafts().get(i);
            EventDraft twin = fresh.get(key.text());
            if (twin != null && !twin.equals(draft)) {
                return new Outcome.KeyReused(key.text());
            }
            Optional<Outcome> before = twin == null
                    ? again(key, first -> first.isOf(asked.topic(), print(List.of(draft))), session)
                    : Optional.empty();
            if (before.isEmpty()) {
                fresh.put(key.text(), draft);
            } else if (before.get() instanceof Outcome.Published(var found)) {
                events.put(key.text(), found.get(0));
            } else {
                // A sequence would say that all events of the request are stored.
                return before.get() instanceof Outcome.PublishedBefore
                        ? new Outcome.KeyForgotten(key.text())
                        : before.get();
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
            Map<String, EventDraft> fresh, Command.Publish asked, SessionEntry session, Transition transition) {
        if (fresh.isEmpty()) {
            return new Outcome.Published(List.of());
        }
        List<EventDraft> drafts = List.copyOf(fresh.values());
        var each = fresh.keySet().stream().map(key -> new PublishKeys.Key(session.process(), key)).toList();
        var extra = Extra.of(each.stream().mapToLong(key -> keys.growth(key, asked.topic())).sum());
        var together = new Command.Publish(asked.session(), asked.topic(), drafts, Optional.empty());
        Outcome outcome = publishNew(together, session, extra, transition);
        if (outcome instanceof Outcome.Published(var published)) {
            for (int i = 0; i < drafts.size(); i++) {
                var answered = Answered.of(published.subList(i, i + 1), print(drafts.subList(i, i + 1)));
                keys.remember(each.get(i), answered, session, transition.at());
            }
        }
        return outcome;
    }

    /** Returns the earlier result for a key; empty if the key is new. */
    private Optional<Outcome> again(PublishKeys.Key key, Predicate<Answered> isSame, SessionEntry session) {
        boolean isOfSession = key.scope().equals(session.process());
        Optional<Answered> answered = keys.recall(key)
                .or(() -> isOfSession ? session.keys().find(key.text()) : Optional.empty());
        if (answered.isEmpty()) {
            return isOfSession && session.keys().isForgotten(key.text())
                    ? Optional.of(new Outcome.KeyForgotten(key.text()))
                    : Optional.empty();
        }
        if (!isSame.test(answered.get())) {
            return Optional.of(new Outcome.KeyReused(key.text()));
        }
        Outcome outcome = repeated(answered.get());
        if (outcome instanceof Outcome.Published(var events) && !isOfSession) {
            sessions.hear(session, events.getLast().stamp().context()); // another session may have published them
        }
        boolean tellsSequence = sessions.meter().rules().includes(Rules.LEVEL_12);
        return Optional.of(
                outcome instanceof Outcome.Published || tellsSequence ? outcome : new Outcome.KeyForgotten(key.text()));
    }

    /** Returns the outcome of a request that is repeated. */
    private Outcome repeated(Answered first) {
        List<StampedEvent> events = topics.events(first.topic(), first.first() - 1, first.count());
        boolean areKept = !events.isEmpty()
                && events.size() == first.count()
                && events.getFirst().sequence() == first.first();
        return areKept ? new Outcome.Published(events) : new Outcome.PublishedBefore(first.first());
    }

    private static long print(List<EventDraft> drafts) {
        var print = new Fingerprint().add(drafts.size());
        for (EventDraft draft : drafts) {
            print.add(draft.type()).add(draft.key().isPresent() ? 1 : 0).add(draft.key().orElse(""));
            print.add(draft.data().bytes()).add(draft.causes().size());
            draft.causes().forEach(cause -> print.add(cause.process()).add(cause.number()));
        }
        return print.value();
    }

    /**
     * What comes with new events because of the way in which their request is remembered.
     *
     * @param bytes the memory that remembering it takes
     * @param earlier what the events come after, beside all that their session knows
     */
    private record Extra(long bytes, CausalContext earlier) {

        static Extra of(long bytes) {
            return new Extra(bytes, CausalContext.EMPTY);
        }
    }

    private Outcome publishNew(Command.Publish asked, SessionEntry session, Extra extra, Transition transition) {
        long bar = bar();
        Optional<Outcome> bound = bound(asked, session, transition);
        if (bound.isPresent()) {
            return bound.get();
        }
        var heard = new ArrayList<CausalContext>();
        CausalContext known = processes.live(session.known());
        for (EventDraft draft : asked.drafts()) {
            sessions.meter().work(1 + draft.causes().size());
            CausalContext told = heard.isEmpty() ? extra.earlier() : CausalContext.EMPTY;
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
        long bytes = topics.growth(asked.topic(), asked.drafts(), known.vector().size()) + extra.bytes();
        Optional<Outcome> refusal = room.make(asked.topic(), bytes);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!topics.names().contains(asked.topic().text())) {
            followBar(bar, transition);
            topics.creators().created(asked.topic().text(), session.caller());
        }
        return new Outcome.Published(stamp(asked, session, heard, transition));
    }

    private Optional<Outcome> bound(Command.Publish asked, SessionEntry session, Transition transition) {
        if (!topics.names().contains(asked.topic().text()) && limitOfTopics(session.caller()).isPresent()) {
            // Any caller may have the place of a silent topic: that leaves as many free places as before.
            boolean replaces = topics.deleteSilent(transition.at()) || deleteOneOf(session.caller());
            Optional<String> limit = limitOfTopics(replaces ? Optional.empty() : session.caller());
            if (limit.isPresent()) {
                return Optional.of(new Outcome.QuotaReached(
                        "limit reached: " + limit.get() + DELETE_SOME));
            }
        }
        return cursors.refusalOfEvents(asked.topic()).or(() -> topics.backlog().map(Outcome.BacklogFull::new));
    }

    private boolean deleteOneOf(Optional<String> caller) {
        return sessions.meter().rules().includes(Rules.LEVEL_13)
                && topics.deleteOneWithoutCursor(topic -> topics.creators().of(topic.text()).equals(caller));
    }

    /** Returns the last sequence of all topics whose names are not known. */
    long bar() {
        return former.bar().orElse(0L);
    }

    /** Lets the cursors of those topics follow if the command has raised the {@link #bar} from {@code before}. */
    void followBar(long before, Transition transition) {
        if (bar() > before && sessions.meter().rules().includes(Rules.LEVEL_13)) {
            cursors.followRaisedEnd(before, bar(), transition);
        }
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

    Supplier<Outcome> setCursor(Command.SetCursor asked, Transition transition) {
        Outcome outcome = cursors.set(asked, transition);
        return () -> outcome;
    }

    Supplier<Outcome> forgetCursor(Command.ForgetCursor asked) {
        cursors.forget(new CursorTable.Cursor(asked.topic(), asked.consumer()));
        return Outcome.Done::new;
    }

    Supplier<Outcome> delete(Command.DeleteTopic asked, Transition transition) {
        cursors.topicDeleted(asked.topic(), transition);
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
        sessions.inOrder().forEach(session -> session.writeClock(out));
    }

    /** Reads the events into an empty instance. The sessions must have been read before. */
    void read(Reader in) {
        topics.read(in);
        sessions.inOrder().forEach(session -> session.readClock(in));
        sessions.inOrder().forEach(keys::index);
    }
}

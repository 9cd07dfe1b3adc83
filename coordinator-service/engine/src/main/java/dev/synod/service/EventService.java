package dev.synod.service;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.CompareStampsRequest;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorPage;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.StampRequest;
import dev.synod.api.event.Topic;
import dev.synod.api.event.TopicPage;
import dev.synod.coordination.Command;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.service.EventHistory.Side;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.RequestWaiter.Waited;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Publishes and reads events, stores the cursors of consumers, and compares events by happened-before. */
public final class EventService {

    private static final int STREAMED_AT_ONCE = 100;

    private static final Listing<TopicView> TOPICS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> topics(state, prefix, after, limit),
            topic -> topic.name().text(),
            Map.of("events", Comparator.comparingLong(topic -> -topic.last())));

    private static final String RESERVED = "synod.";

    private final NodeClient node;
    private final EventMapper mapper;
    private final EventReader reader;
    private final EventHistory history;
    private final EventParser parser;
    private final EventJson json;

    /** @param archive stores the events that the replicated state no longer has; empty if there is no archive */
    public EventService(NodeClient node, EventJson json, Optional<EventArchive> archive) {
        this.node = node;
        mapper = new EventMapper(json);
        reader = new EventReader(node, archive);
        history = new EventHistory(node, archive);
        parser = new EventParser(json);
        this.json = json;
    }

    /** Returns the mapper that converts the events that this class returns to API records. */
    public EventMapper mapper() {
        return mapper;
    }

    // ---- publish

    /** Returns the content of an event that a service publishes itself. */
    EventContent.Json content(Map<String, String> fields) {
        return new EventContent.Json(json.write(fields));
    }

    /** Publishes events of one session, all or none, in the given order. */
    public Deferred<Result<List<Event>>> publish(String topic, PublishedEvents events, RequestContext request) {
        RequestValidation.checkIdempotencyKey(events.key());
        var fields = new RequestValidation();
        var name = fields.read("topic", topic, TopicName::new);
        var publish = parser.parse(events, fields);
        fields.check();
        if (name.orElseThrow().isReserved()) {
            return Deferred.blocking(() -> forbidden("Only the cluster publishes to " + topic + ".", request));
        }
        return node.command(
                publish.orElseThrow().to(name.orElseThrow()),
                outcome -> outcome instanceof Outcome.Published(var published) && published.size() <= NodeClient.FEW,
                outcome -> outcome instanceof Outcome.Published(var published)
                        ? Optional.of(mapper.events(published))
                        : Optional.empty(),
                request);
    }

    /** Publishes the next batch of a source, or recognises the repetition of its last one. */
    public Deferred<Result<BatchReceipt>> publishBatch(String topic, BatchRequest batch, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("topic", topic, TopicName::new);
        var publish = parser.parse(batch, fields);
        fields.check();
        if (name.orElseThrow().isReserved()) {
            return Deferred.blocking(() -> forbidden("Only the cluster publishes to " + topic + ".", request));
        }
        return node.command(
                publish.orElseThrow().apply(name.orElseThrow()),
                Outcome.BatchStored.class::isInstance,
                outcome -> outcome instanceof Outcome.BatchStored(long first, long last, boolean isRepeated)
                        ? Optional.of(new BatchReceipt(first, last, isRepeated))
                        : Optional.empty(),
                request);
    }

    private <T> Result<T> forbidden(String why, RequestContext request) {
        return node.show(
                Consistency.LOCAL,
                state -> Problems.of(ProblemType.FORBIDDEN, why),
                (problem, position) -> new Result.Failed<>(problem, position),
                request);
    }

    /** Deletes a topic with its events and cursors. Succeeds too if there is no such topic. */
    public Result<Result.Done> deleteTopic(String topic, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("topic", topic, TopicName::new);
        fields.check();
        return name.orElseThrow().isReserved()
                ? forbidden("The cluster's own topic " + topic + " cannot be deleted.", request)
                : node.command(new Command.DeleteTopic(name.orElseThrow()), request);
    }

    // ---- read

    /** Lists the topics that have events or cursors, by name. */
    public Result<TopicPage> topics(PageRequest listing, RequestContext request) {
        return TOPICS.answer(
                listing,
                node,
                request,
                listed -> new TopicPage(
                        listed.map(topic ->
                                new Topic(topic.name().text(), topic.events(), topic.first(), topic.last())),
                        listed.next()));
    }

    /** Cursors take memory also if their topic has no events, so operators must be able to find them. */
    private static List<TopicView> topics(CoordinationState state, String prefix, String after, int limit) {
        var found = new TreeMap<TopicName, TopicView>();
        state.cursors().topics(prefix, after, limit).forEach(name -> found.put(name, state.topics().seen(name)));
        state.topics().page(prefix, after, limit).forEach(topic -> found.put(topic.name(), topic));
        return found.values().stream().limit(limit).toList();
    }

    /** Reads a topic, oldest event first. If there is no event, waits for the next one, if the request allows it. */
    public Result<EventBatch> read(String topic, EventsRequest wanted, RequestContext request) {
        var fields = new RequestValidation();
        var selected = wanted.read(fields, topic, request.known());
        var wait = fields.duration("wait", wanted.waitAtMost(), DurationLimits.WAIT);
        var consistency = request.consistency(fields);
        fields.check();
        var selection = selected.orElseThrow();
        long waitEnds = request.waiter().nanos() + wait.toNanos();
        return wanted.before()
                .map(id -> withEvent(id, consistency, request, (event, position) ->
                        reader.read(selection.before(event.stamp()), consistency, waitEnds, request)))
                .orElseGet(() -> reader.read(selection, consistency, waitEnds, request));
    }

    /**
     * Returns the first events of a stream.
     *
     * @param after as in {@link EventsRequest}; if empty, the stream starts with the next event that is published
     */
    public Result<EventBatch> beginStream(String topic, Optional<String> after, RequestContext request) {
        var fields = new RequestValidation();
        var selected = EventsRequest.after(after, Optional.empty(), Optional.empty())
                .read(fields, topic, request.known());
        fields.check();
        var selection = selected.orElseThrow();
        return reader.result(
                after.isPresent()
                        ? reader.look(selection, Consistency.LINEARIZABLE, request)
                        : node.read(
                                Consistency.LINEARIZABLE,
                                state -> selection.from(state.topics().seen(selection.topic()).last())
                                        .inNewest(state),
                                request),
                request);
    }

    /** The result if too many streams are open. */
    public Result<EventBatch> overloaded() {
        return node.overloaded();
    }

    /**
     * Waits for the next events of a stream.
     *
     * @return the events; empty if {@code within} has passed. Anything but {@link Waited.Answered} ends the stream
     */
    public Waited<Optional<EventBatch>> next(String topic, long after, Duration within, RequestContext request) {
        var selection = new EventSelection(
                new TopicName(topic), Optional.of(after), STREAMED_AT_ONCE, EventFilter.ALL, CausalContext.EMPTY);
        return reader.next(selection, within, request);
    }

    /**
     * Returns the newest changes of the cluster itself, of those topics that the caller may read, oldest first. Reads
     * only what this node stores.
     *
     * @param after only events after this position
     * @param limit the largest number of events of each topic
     */
    public Result<List<StampedEvent>> changes(Position after, int limit, RequestContext request) {
        return node.show(
                Consistency.LOCAL,
                state -> state.topics().page(RESERVED, "", STREAMED_AT_ONCE).stream()
                        .filter(topic -> request.topics().refusal(topic.name().text()).isEmpty())
                        .flatMap(topic -> state.topics()
                                .events(topic.name(), Math.max(topic.first() - 1, topic.last() - limit), limit)
                                .stream())
                        .filter(event -> event.position().isAfter(after))
                        .sorted(Comparator.comparing(StampedEvent::position))
                        .toList(),
                Result.Ok::new,
                request);
    }

    // ---- cursors

    /**
     * Creates or moves a consumer's cursor.
     *
     * @param rewind {@code true} if the cursor may move back; else a lower sequence is ignored
     */
    public Result<Cursor> putCursor(
            CursorName cursor, CursorRequest body, Optional<String> rewind, RequestContext request) {
        var fields = new RequestValidation();
        var topic = fields.read("topic", cursor.topic(), TopicName::new);
        var consumer = fields.readNew("consumer", cursor.consumer(), ConsumerName::new);
        var move = CursorBodies.parse(body, rewind, fields);
        fields.check();
        return node.command(
                move.to(topic.orElseThrow(), consumer.orElseThrow()),
                outcome -> outcome instanceof Outcome.CursorStands(var stands)
                        ? Optional.of(CursorBodies.cursor(stands))
                        : Optional.empty(),
                request);
    }

    public Result<Cursor> cursor(CursorName cursor, RequestContext request) {
        var fields = new RequestValidation();
        var topic = fields.read("topic", cursor.topic(), TopicName::new);
        var consumer = fields.read("consumer", cursor.consumer(), ConsumerName::new);
        var found = node.show(
                fields,
                request,
                state -> state.cursor(topic.orElseThrow(), consumer.orElseThrow()),
                kept -> kept.map(CursorBodies::cursor));
        return Result.found(found, Problems.noSuchCursor());
    }

    /** Lists all cursors of a topic, by the names of their consumers. There are at most 1,000. */
    public Result<CursorList> cursors(String topic, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("topic", topic, TopicName::new);
        return node.show(
                fields,
                request,
                state -> state.cursors(name.orElseThrow()),
                found -> new CursorList(found.stream().map(CursorBodies::cursor).toList()));
    }

    /** Lists the cursors of all topics. A page ends with a whole topic, so it can have more than its limit. */
    public Result<CursorPage> allCursors(PageRequest listing, RequestContext request) {
        var fields = new RequestValidation();
        var page = listing.read(fields);
        return node.show(
                fields,
                request,
                state -> page.read(
                        (prefix, after, limit) -> cursors(state, page, after, limit),
                        cursor -> cursor.topic().text()),
                listed -> new CursorPage(listed.map(CursorBodies::cursor), listed.next()));
    }

    /** A search finds a cursor by its topic or by its consumer. */
    private static List<CursorView> cursors(CoordinationState state, PageRequest.Page page, String after, int limit) {
        var found = new ArrayList<CursorView>();
        int topics = page.search().isEmpty() ? limit : Integer.MAX_VALUE;
        for (TopicName topic : state.cursors().topics(page.prefix(), after, topics)) {
            if (found.size() < limit) {
                state.cursors().consumers(topic).keySet().stream()
                        .filter(consumer -> page.matches(topic.text()) || page.matches(consumer))
                        .forEach(consumer -> state.cursor(topic, new ConsumerName(consumer)).ifPresent(found::add));
            }
        }
        return found;
    }

    public Result<Result.Done> forgetCursor(CursorName cursor, RequestContext request) {
        var fields = new RequestValidation();
        var topic = fields.read("topic", cursor.topic(), TopicName::new);
        var consumer = fields.read("consumer", cursor.consumer(), ConsumerName::new);
        fields.check();
        return node.command(new Command.ForgetCursor(topic.orElseThrow(), consumer.orElseThrow()), request);
    }

    /** The topic and the consumer of a cursor. */
    public record CursorName(String topic, String consumer) {}

    // ---- events by id

    public Result<StampedEvent> event(String id, RequestContext request) {
        return withEvent(id, consistency(request), request, (event, position) ->
                known(List.of(event), request).map(events -> events.get(0)));
    }

    /** Returns whether one event happened before another, after it, is the same, or is concurrent. */
    public Result<EventRelation> relation(String id, String other, RequestContext request) {
        var consistency = consistency(request);
        return withEvent(id, consistency, request, (one, position) ->
                withEvent(other, Consistency.LOCAL, request, (two, at) -> history.relation(one, two, request)
                        .<Result<EventRelation>>map(relation -> new Result.Ok<>(new EventRelation(relation), at))
                        .orElseGet(node::overloaded)));
    }

    /** Returns the direct causes of an event, nearest first. No other event lies between. */
    public Result<List<StampedEvent>> causes(String id, Optional<String> limit, RequestContext request) {
        return neighbours(id, Side.CAUSES, limit, request);
    }

    /** Returns the direct effects of an event, nearest first. No other event lies between. */
    public Result<List<StampedEvent>> effects(String id, Optional<String> limit, RequestContext request) {
        return neighbours(id, Side.EFFECTS, limit, request);
    }

    private Result<List<StampedEvent>> neighbours(
            String id, Side side, Optional<String> limit, RequestContext request) {
        var fields = new RequestValidation();
        int most = PageRequest.limit(fields, limit);
        var consistency = request.consistency(fields);
        fields.check();
        return withEvent(id, consistency, request, (event, position) -> node.result(
                node.read(Consistency.LOCAL, state -> EventHistory.kept(side, state, event, most), request),
                request,
                (kept, at) -> known(
                        history.neighbours(side, event, kept, most).stream()
                                .filter(it -> request.topics().refusal(it.topic().text()).isEmpty())
                                .toList(),
                        request)));
    }

    private static Consistency consistency(RequestContext request) {
        var fields = new RequestValidation();
        var consistency = request.consistency(fields);
        fields.check();
        return consistency;
    }

    /** Applies {@code use} to a stored or archived event, if the caller may read its topic. */
    private <T> Result<T> withEvent(
            String id,
            Consistency consistency,
            RequestContext request,
            BiFunction<StampedEvent, Position, Result<T>> use) {
        return withArchive(request, () -> node.show(
                consistency,
                state -> EventHistory.find(state, id),
                (kept, position) -> {
                    var event = kept.or(() -> history.archived(id));
                    if (event.isEmpty()) {
                        return new Result.Failed<>(Problems.noSuchEvent(id), position);
                    }
                    return request.topics().refusal(event.get().topic().text())
                            .<Result<T>>map(refusal -> new Result.Failed<>(refusal, position))
                            .orElseGet(() -> use.apply(event.get(), position));
                },
                request));
    }

    private <T> Result<T> withArchive(RequestContext request, Supplier<Result<T>> use) {
        try {
            return use.get();
        } catch (ArchiveUnavailableException unavailable) {
            return node.show(
                    Consistency.LOCAL,
                    CoordinationState::applied,
                    (applied, position) -> new Result.Failed<>(Problems.archiveUnavailable(), position),
                    request);
        }
    }

    /** Returns the events, with the reader's causal context after it has read them. */
    private Result<List<StampedEvent>> known(List<StampedEvent> events, RequestContext request) {
        return node.show(
                Consistency.LOCAL,
                state -> state.known(request.known(), events),
                (known, position) -> new Result.Ok<>(events, position, known),
                request);
    }

    // ---- stamps

    /** Compares the stamps of two events. It needs no other node. */
    public Result<EventRelation> compare(CompareStampsRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var a = stamp(fields, "a", body.a());
        var b = stamp(fields, "b", body.b());
        fields.check();
        var relation = new EventRelation(a.orElseThrow().relation(b.orElseThrow()));
        return node.show(
                Consistency.LOCAL, state -> relation, (same, position) -> new Result.Ok<>(same, position), request);
    }

    private static Optional<CausalStamp> stamp(RequestValidation fields, String field, Optional<StampRequest> given) {
        if (given.isEmpty()) {
            fields.reject(field, "is required");
            return Optional.empty();
        }
        var stamp = given.get();
        if (stamp.process().isEmpty() || stamp.lamport().isEmpty() || stamp.vector().isEmpty()) {
            fields.reject(field, "must have process, lamport and vector");
            return Optional.empty();
        }
        try {
            return Optional.of(new CausalStamp(
                    stamp.process().get(),
                    new LamportClock(stamp.lamport().get()),
                    VectorClock.from(stamp.vector().get())));
        } catch (IllegalArgumentException contradiction) {
            fields.reject(field, "is not a valid stamp: " + contradiction.getMessage());
            return Optional.empty();
        }
    }
}

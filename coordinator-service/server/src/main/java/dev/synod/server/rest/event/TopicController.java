package dev.synod.server.rest.event;

import dev.synod.api.ProblemType;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.event.TopicPage;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsListingParameters;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OneOrMore;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.StreamReplies.News;
import dev.synod.server.security.NamesSessions;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Deferred;
import dev.synod.service.EventBatch;
import dev.synod.service.EventService;
import dev.synod.service.EventsRequest;
import dev.synod.service.PublishedEvents;
import dev.synod.service.PublishedEvents.Form;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/** The endpoints of topics. A topic exists as soon as a request names it. */
@Controller
@RequestMapping("/v1/topics")
class TopicController {

    private final OperatorEndpoints operators;
    private final EventService events;
    private final RequestContexts contexts;
    private final EventFormats formats;
    private final ServerSentEvents texts;
    private final StreamReplies streams;

    TopicController(
            OperatorEndpoints operators,
            EventService events,
            RequestContexts contexts,
            EventFormats formats,
            ServerSentEvents texts,
            StreamReplies streams) {
        this.operators = operators;
        this.events = events;
        this.contexts = contexts;
        this.formats = formats;
        this.texts = texts;
        this.streams = streams;
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsListingParameters
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(description = "Lists all topics that have events or cursors, by name.", body = TopicPage.class)
    Result<?> list(RestRequest request) {
        return operators.serve(OperatorRoute.TOPICS, request);
    }

    @DeleteMapping("/{topic}")
    @RequiresRight(Operation.DELETE_TOPICS)
    @ApiOperation(
            description = "Deletes a topic with its events and cursors. If the topic is used again, its sequences "
                    + "continue. Succeeds also if there is no such topic. An archive keeps the events that it has "
                    + "already, and they can still be read; it does not get the others. A cursor with a `store` "
                    + "stays, and moves to the end.",
            status = 204,
            problems = ProblemType.FORBIDDEN)
    Result<Result.Done> delete(@PathVariable String topic, RestRequest request) {
        return events.deleteTopic(topic, contexts.of(request));
    }

    @PostMapping(path = "/{topic}/events", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters({
        ApiParameter.IDEMPOTENCY_KEY,
        ApiParameter.KEY_SCOPE,
        ApiParameter.LANE,
        ApiParameter.NUMBER,
        ApiParameter.SYNOD_CONTEXT
    })
    @RequiresRight(value = Operation.PUBLISH_TO_TOPICS, forceable = true)
    @ApiOperation(
            description = "Publishes an event, or an array of 1 to 500 events of one session, all or none. "
                    + "The answer has the same form. Also accepts CloudEvents 1.0: application/cloudevents+json, or "
                    + "-batch.",
            status = 201,
            isCommand = true,
            body = Event.class,
            problems = {
                ProblemType.FORBIDDEN,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.NO_SUCH_EVENT,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.SESSION_EXPIRED,
                ProblemType.KEY_FORGOTTEN,
                ProblemType.TOO_MANY_REQUESTS
            })
    Deferred<Reply> publish(@PathVariable String topic, @RequestBody Publication body, RestRequest request) {
        var key = RequestContexts.idempotencyKey(request);
        var parameters = new PublishedEvents.Parameters(
                ApiParameter.LANE.in(request), ApiParameter.NUMBER.in(request), ApiParameter.KEY_SCOPE.in(request));
        var published = new PublishedEvents(body.form(), body.events(), key, List.of(), parameters);
        return events.publish(topic, published, contexts.knowing(request))
                .map(result -> published(result, body.form()));
    }

    @PostMapping(path = "/{topic}/batches", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.PUBLISH_TO_TOPICS, forceable = true)
    @ApiOperation(
            description = "Publishes the next batch of a source, such as an outbox: 1 to 500 events, all or none. "
                    + "Any session can repeat a source's last batch, however late, and gets the same sequences. "
                    + "An earlier number is refused.",
            body = BatchReceipt.class,
            isCommand = true,
            problems = {
                ProblemType.FORBIDDEN,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.SESSION_EXPIRED,
                ProblemType.KEY_FORGOTTEN,
                ProblemType.TOO_MANY_REQUESTS
            })
    Deferred<Result<BatchReceipt>> publishBatch(
            @PathVariable String topic, @RequestBody BatchRequest body, RestRequest request) {
        return events.publishBatch(topic, body, contexts.knowing(request));
    }

    /** Returns the answer in the form of the request: one event, or an array. */
    static Reply published(Result<List<Event>> result, Form form) {
        return Reply.of(result, events -> {
            var first = events.body().getFirst();
            return switch (form) {
                case ONE -> new Reply.Created(
                        new Result.Ok<>(first, events.position(), events.known()), "/v1/events/" + first.id());
                case ARRAY, BATCH -> new Reply.Created(
                        events,
                        "/v1/topics/" + first.topic() + "/events?after=" + (first.sequence() - 1) + "&limit="
                                + events.body().size());
            };
        });
    }

    @GetMapping(
            path = "/{topic}/events",
            produces = {MediaTypes.JSON, MediaTypes.CLOUD_EVENTS, MediaTypes.TEXT})
    @AcceptsParameters({
        ApiParameter.AFTER_SEQUENCE,
        ApiParameter.LIMIT,
        ApiParameter.WAIT,
        ApiParameter.TYPE,
        ApiParameter.KEY,
        ApiParameter.PROCESS,
        ApiParameter.FROM,
        ApiParameter.UNTIL,
        ApiParameter.BEFORE_EVENT,
        ApiParameter.FORMAT,
        ApiParameter.CONSISTENCY,
        ApiParameter.SYNOD_CONTEXT
    })
    @RequiresRight(Operation.READ_TOPICS)
    @ApiOperation(
            description =
                    "Reads a topic, oldest event first. With `wait`, waits for an event if there is none. Also as "
                            + "CloudEvents "
                    + "(application/cloudevents-batch+json), and as text for ShiViz.",
            body = EventPage.class,
            problems = {ProblemType.TRIMMED, ProblemType.NO_SUCH_EVENT})
    Reply read(@PathVariable String topic, RestRequest request) {
        var format = formats.ofMany(request);
        var wanted = EventsRequest.of(request::parameter);
        var context = contexts.knowing(request).reading(EventController.topics(request));
        return Reply.of(events.read(topic, wanted, context), format);
    }

    @GetMapping(path = "/{topic}/stream", produces = MediaTypes.EVENTS)
    @AcceptsParameters({ApiParameter.AFTER_SEQUENCE, ApiParameter.LAST_EVENT_ID, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(Operation.READ_TOPICS)
    @ApiOperation(
            description =
                    "Streams a topic as server-sent events: new events, or those after a sequence; `after=0` "
                            + "streams all. "
                    + "Last-Event-ID has precedence over `after`.",
            body = Event.class,
            problems = ProblemType.TRIMMED)
    Reply stream(@PathVariable String topic, RestRequest request) {
        var last = RequestContexts.position(request, RequestContexts.LAST_EVENT_ID).map(String::valueOf);
        var after = last.or(() -> ApiParameter.AFTER_SEQUENCE.in(request));
        var stream = new EventStream(events, texts, topic, after, contexts.knowing(request),
                request.connection());
        return streams.open(stream, events.overloaded());
    }

    /**
     * Streams the events of a topic as they are published.
     *
     * @param after the sequence after which the stream begins; empty to begin with the next new event
     */
    record EventStream(
            EventService events,
            ServerSentEvents texts,
            String topic,
            Optional<String> after,
            RequestContext request,
            ClientConnection connection)
            implements StreamReplies.Source {

        @Override
        public Result<News> begin() {
            return events.beginStream(topic, after, request).map(this::news);
        }

        @Override
        public Waited<Optional<News>> next(long sequence, Duration within) {
            return events.next(topic, sequence, within, request) instanceof Waited.Answered(var batch)
                    ? new Waited.Answered<>(batch.map(this::news))
                    : new Waited.Closing<>();
        }

        private News news(EventBatch batch) {
            return new News(batch.next(), client -> texts.write(batch.events(), connection, client));
        }
    }

    /** What a request publishes: one event or an array. The answer has the same form. */
    @OneOrMore(PublishRequest.class)
    @JsonDeserialize(using = Publication.Deserializer.class)
    record Publication(Form form, List<@Nullable PublishRequest> events) implements NamesSessions {

        @Override
        public List<String> sessions() {
            return events.stream().filter(Objects::nonNull).flatMap(event -> event.session().stream()).toList();
        }

        static final class Deserializer extends ValueDeserializer<Publication> {

            /** Found once, because looking for it takes as long as reading an event. */
            private @Nullable ValueDeserializer<Object> ofEvent;

            @Override
            public void resolve(DeserializationContext context) {
                ofEvent = context.findRootValueDeserializer(context.constructType(PublishRequest.class));
            }

            @Override
            public Publication deserialize(JsonParser parser, DeserializationContext context) {
                if (parser.hasToken(JsonToken.START_ARRAY)) {
                    return new Publication(Form.ARRAY, EventArrays.read(parser, context, PublishRequest.class));
                }
                var event = (PublishRequest) Objects.requireNonNull(ofEvent).deserialize(parser, context);
                return new Publication(Form.ONE, Collections.singletonList(event));
            }
        }
    }
}

package dev.synod.server.rest.cluster;

import dev.synod.api.event.ClusterChanges;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.StreamReplies.News;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.EventService;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorService;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import tools.jackson.databind.json.JsonMapper;

/** The endpoints with which a client follows the whole cluster. However much changes, they cost the same. */
@Controller
class ClusterStreamController {

    private static final long EVERY_MILLIS = 1_000;

    private final ClusterAdministration coordinator;
    private final ClusterSettings settings;
    private final EventService events;
    private final NodeClient node;
    private final OperatorService service;
    private final OperatorEndpoints operators;
    private final RequestContexts contexts;
    private final StreamReplies streams;
    private final UnreadAnswers unread;
    private final JsonMapper mapper;

    ClusterStreamController(
            ClusterAdministration coordinator,
            ClusterSettings settings,
            EventService events,
            NodeClient node,
            OperatorService service,
            RequestContexts contexts,
            StreamReplies streams,
            UnreadAnswers unread,
            JsonMapper mapper) {
        this.coordinator = coordinator;
        this.settings = settings;
        this.events = events;
        this.node = node;
        this.service = service;
        operators = new OperatorEndpoints(service, contexts);
        this.contexts = contexts;
        this.streams = streams;
        this.unread = unread;
        this.mapper = mapper;
    }

    @GetMapping(path = "/v1/cluster/changes", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CHANGED_AFTER)
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description = "Shows what one event of the cluster's stream has. While this instance cannot read the "
                    + "state, there are no changes.",
            body = ClusterChanges.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> changes(RestRequest request) {
        return operators.serve(OperatorRoute.CHANGES, request);
    }

    @GetMapping(path = "/v1/cluster/stream", produces = MediaTypes.EVENTS)
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description =
                    "Streams the cluster as this instance sees it, once a second, as server-sent events. Each has the "
                            + "newest events of the topics `synod.*` since the last one: at most 10 of each topic that "
                            + "the caller may read, and at first 30.",
            body = ClusterChanges.class,
            requires = ApiOperation.Requirement.NOTHING)
    Reply stream(RestRequest request) {
        var caller = request.caller();
        var context = contexts.of(request)
                .reading(topic -> Authorization.refusal(caller, Operation.READ_TOPICS, topic));
        return streams.open(new ClusterStream(context, request.connection()), node.overloaded());
    }

    private final class ClusterStream implements StreamReplies.Source {

        private final RequestContext request;
        private final ClientConnection connection;

        private ClusterStream(RequestContext request, ClientConnection connection) {
            this.request = request;
            this.connection = connection;
        }

        @Override
        public Result<News> begin() {
            return changes(Optional.empty());
        }

        private Result<News> changes(Optional<Position> after) {
            return service.changes(after, request) instanceof Result.Ok<List<StampedEvent>>(var found, var at, _)
                    ? new Result.Ok<>(new News(at.number(), client -> write(found, client)), at)
                    : node.overloaded();
        }

        @Override
        public Waited<Optional<News>> next(long after, Duration within) {
            var pause = new CompletableFuture<Boolean>().completeOnTimeout(true, EVERY_MILLIS, TimeUnit.MILLISECONDS);
            return switch (request.waiter().await(pause)) {
                case Waited.Answered<Boolean> _ ->
                    changes(Optional.of(new Position(after))) instanceof Result.Ok<News>(var news, _, _)
                            ? new Waited.Answered<>(Optional.of(news))
                            : new Waited.Closing<>();
                case Waited.ClientGone<Boolean> _ -> new Waited.ClientGone<>();
                case Waited.Closing<Boolean> _ -> new Waited.Closing<>();
            };
        }

        private void write(List<StampedEvent> changes, OutputStream client) throws IOException {
            var cluster = new ClusterMapper(settings, coordinator.status()).cluster();
            var body = new ClusterChanges(cluster, events.mapper().events(changes));
            unread.write(connection, EventSize.ofAll(changes), () ->
                    StreamReplies.write("event: cluster", body, mapper, client));
        }
    }
}

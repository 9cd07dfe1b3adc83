package dev.synod.server.wiring;

import dev.synod.api.HoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.PublishRequest;
import dev.synod.node.Node;
import dev.synod.server.rest.event.JacksonEventJson;
import dev.synod.service.EventService;
import dev.synod.service.LockService;
import dev.synod.service.NodeClient;
import dev.synod.service.PublishedEvents;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter;
import dev.synod.service.Result;
import dev.synod.service.SessionService;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Sends the frequent requests to a node of a {@link WarmUpCluster}. It reads and writes JSON as the endpoints do. */
final class WarmUpClient {

    private final JsonMapper mapper;
    private final RequestContext context;
    private final SessionService sessions;
    private final LockService locks;
    private final EventService events;
    private final String session;

    /** Opens a session. */
    WarmUpClient(Node node, RequestWaiter waiter, JsonMapper mapper) {
        this.mapper = mapper;
        context = new RequestContext(CausalContext.EMPTY, waiter);
        var client = new NodeClient(node);
        sessions = new SessionService(client);
        locks = new LockService(client);
        events = new EventService(client, new JacksonEventJson(mapper), Optional.empty());
        var opening = read("{\"process\":\"node-" + node.status().self() + "\"}", OpenSessionRequest.class);
        session = answer(sessions.open(opening, Optional.empty(), context)).id();
    }

    /** Sends each request once. Throws {@link IllegalStateException} if one fails. */
    void send(int round) {
        String hold = "hold-" + round;
        var acquisition = read("{\"session\":\"" + session + "\",\"wait\":\"5s\"}", HoldRequest.class);
        answer(locks.acquire("lock", hold, acquisition, context).await());
        answer(locks.lock("lock", context).await());
        answer(locks.release("lock", hold, Optional.empty(), context).await());
        var event = read("{\"session\":\"" + session + "\",\"type\":\"round\",\"data\":{\"hold\":\"" + hold + "\"}}",
                PublishRequest.class);
        var published = new PublishedEvents(PublishedEvents.Form.ONE, List.of(event), Optional.empty(), List.of());
        answer(events.publish("topic", published, context).await().map(List::getFirst));
        answer(sessions.keepAlive(session, context).await());
    }

    private <T> T read(String json, Class<T> type) {
        return mapper.readerFor(type).readValue(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the body of a success as JSON, and returns it. */
    private <T> T answer(Result<T> result) {
        return switch (result) {
            case Result.Ok<T> ok -> {
                mapper.writeValue(OutputStream.nullOutputStream(), ok.body());
                yield ok.body();
            }
            case Result.Failed<T> failed -> throw new IllegalStateException(failed.problem().toString());
        };
    }
}

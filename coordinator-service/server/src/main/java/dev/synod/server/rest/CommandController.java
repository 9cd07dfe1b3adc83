package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.api.CommandAnswers;
import dev.synod.api.CommandsRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.server.http.RequestHeads;
import dev.synod.server.rest.event.RawJsonDeserializer;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.CommandBatch;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.NodeClient;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.RawValue;

/** The endpoint for many commands in one request. It needs no right: each command needs its own. */
@Controller
class CommandController {

    private static final String TRACE = "traceparent";

    /** The headers of the whole request that hold for each command. */
    private static final List<String> INHERITED =
            List.of(HttpHeaders.AUTHORIZATION, RequestContexts.SYNOD_TIMEOUT, CausalContext.HEADER, TRACE);

    private final NodeClient node;

    CommandController(NodeClient node) {
        this.node = node;
    }

    /** Keeps the body of a command as text, for its endpoint to read. */
    interface WithRawBody {

        @JsonDeserialize(using = RawJsonDeserializer.class)
        @Nullable Object body();
    }

    @PostMapping(path = CommandsRequest.PATH, consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @ApiOperation(
            description = "Carries out 1 to 64 commands, of at most 16 KiB together: each acquires or releases a lock,"
                    + " or publishes events. Each has its own rights and its own answer, as if it had come alone. None"
                    + " may `wait`: with `queue`, a hold keeps its place, and a request of its own can then wait.",
            body = CommandAnswers.class,
            requires = ApiOperation.Requirement.NOTHING,
            largestBody = CommandsRequest.LARGEST_BODY)
    CommandBatch run(@RequestBody CommandsRequest body, RestRequest request) {
        var items = body.commands().orElse(List.of());
        if (items.isEmpty() || items.size() > CommandsRequest.MOST) {
            throw InvalidRequestException.because("commands", "must have 1 to " + CommandsRequest.MOST + " entries");
        }
        if (RequestContexts.idempotencyKey(request).isPresent()) {
            throw InvalidRequestException.because(
                    RequestContexts.IDEMPOTENCY_KEY, "belongs to one command: send it in the field idempotencyKey");
        }
        var commands = new ArrayList<RestRequest>();
        for (var item : items) {
            if (item == null || item.method().isEmpty() || item.path().isEmpty()) {
                throw InvalidRequestException.because(
                        "commands[" + commands.size() + "]", "must have a method and a path");
            }
            if (item.body() != null && !(item.body() instanceof RawValue)) {
                throw InvalidRequestException.because(
                        "commands[" + commands.size() + "].body", "must be an object or an array");
            }
            commands.add(command(item, request));
        }
        return new CommandBatch(commands, node);
    }

    private static RestRequest command(CommandsRequest.Item item, RestRequest whole) {
        var command = RequestHeads.commandOf(
                whole, item.method().orElseThrow(), item.path().orElseThrow(), headers(item, whole));
        if (item.body() instanceof RawValue json) {
            command.setBody(json.rawValue().toString().getBytes(UTF_8));
        }
        return command;
    }

    private static HttpHeaders headers(CommandsRequest.Item item, RestRequest whole) {
        var headers = new HttpHeaders();
        headers.set(HttpHeaders.CONTENT_TYPE, MediaTypes.JSON);
        for (var name : INHERITED) {
            whole.head().headers().getOrEmpty(name).forEach(value -> headers.add(name, value));
        }
        item.context().ifPresent(context -> headers.set(CausalContext.HEADER, context));
        item.idempotencyKey().ifPresent(key -> headers.set(RequestContexts.IDEMPOTENCY_KEY, key));
        item.traceparent().ifPresent(parent -> headers.set(TRACE, parent));
        return headers;
    }
}

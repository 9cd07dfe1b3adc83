package dev.synod.server.rest.check;

import dev.synod.coordination.name.Position;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiEndpoint;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.ClientRoom;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.RestResponse;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses unknown and repeated query parameters, and notes the time in {@code Synod-Timeout}.
 *
 * <p>Lets a request with the header {@code Synod-After} wait until this instance has learned that position, and a
 * {@link LargeRead} until it has its turn.
 */
final class ParameterCheck implements RequestCheck {

    private final NodeClient node;
    private final RequestContexts contexts;
    private final Map<ApiEndpoint, Set<String>> known = new ConcurrentHashMap<>();
    private final Map<ApiEndpoint, ClientRoom> rooms = new ConcurrentHashMap<>();

    ParameterCheck(NodeClient node, RequestContexts contexts) {
        this.node = node;
        this.contexts = contexts;
    }

    @Override
    public Verdict check(RestRequest request, RestResponse response) {
        if (request.endpoint().isEmpty()) {
            return Verdict.PASSED;
        }
        var endpoint = request.endpoint().get();
        if (!request.head().parameters().isEmpty()) {
            check(request.head().parameters(), known.computeIfAbsent(endpoint, ParameterCheck::of));
        }
        RequestContexts.readTimeout(request);
        var after = RequestContexts.position(request, RequestContexts.SYNOD_AFTER);
        var large = endpoint.annotation(LargeRead.class);
        if ((after.isPresent() || large.isPresent()) && !request.mayWait()) {
            return Verdict.NEEDS_THREAD;
        }
        var reached = after.map(position -> node.awaitPosition(new Position(position), contexts.of(request)));
        if (reached.isPresent() && reached.get() instanceof Result.Failed<Result.Done> late) {
            return new Verdict.Refused(late);
        }
        return large.isPresent() ? awaitTurn(request, endpoint, large.get().atOnce()) : Verdict.PASSED;
    }

    private Verdict awaitTurn(RestRequest request, ApiEndpoint endpoint, int atOnce) {
        var room = rooms.computeIfAbsent(endpoint, _ -> new ClientRoom(atOnce));
        var client = request.connection();
        if (!(atOnce == 1 ? room.enterIfFree(client, 1) : room.enter(client, 1))) {
            return new Verdict.Refused(node.busyWithLargeReads(atOnce));
        }
        request.atEnd(() -> room.leave(client, 1));
        return Verdict.PASSED;
    }

    private static void check(Map<String, List<String>> given, Set<String> known) {
        RequestValidation validation = new RequestValidation();
        given.forEach((name, values) -> {
            if (!known.contains(name)) {
                validation.reject(name, "is unknown. This request takes " + names(known));
            } else if (values.size() != 1) {
                validation.reject(name, "must be given once");
            }
        });
        validation.check();
    }

    private static String names(Set<String> known) {
        return known.isEmpty() ? "no query parameters" : known.stream().sorted().collect(Collectors.joining(", "));
    }

    private static Set<String> of(ApiEndpoint endpoint) {
        return endpoint.annotation(AcceptsParameters.class).stream()
                .flatMap(parameters -> Stream.of(parameters.value()))
                .filter(parameter -> parameter.place() == ApiParameter.Place.QUERY)
                .map(ApiParameter::text)
                .collect(Collectors.toUnmodifiableSet());
    }
}

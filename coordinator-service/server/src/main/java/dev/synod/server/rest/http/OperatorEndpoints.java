package dev.synod.server.rest.http;

import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Operation;
import dev.synod.service.OperatorService;
import dev.synod.service.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Passes the requests of operators on to the service that applications use too. */
public final class OperatorEndpoints {

    private final OperatorService service;
    private final RequestContexts contexts;

    public OperatorEndpoints(OperatorService service, RequestContexts contexts) {
        this.service = service;
        this.contexts = contexts;
    }

    /** Serves a request, with the variables of its path in their order. */
    public Result<?> serve(OperatorRoute route, RestRequest request, String... variables) {
        return serve(route, request, Optional.empty(), List.of(variables));
    }

    /** The same for a route with a body and one variable. */
    public Result<?> serveWithBody(OperatorRoute route, RestRequest request, String variable, Object body) {
        return serve(route, request, Optional.of(body), List.of(variable));
    }

    /** The same with two variables. */
    public Result<?> serveWithBody(OperatorRoute route, RestRequest request, List<String> variables, Object body) {
        return serve(route, request, Optional.of(body), variables);
    }

    private Result<?> serve(OperatorRoute route, RestRequest request, Optional<Object> body, List<String> variables) {
        var query = new HashMap<String, String>();
        request.head().parameters().forEach((name, values) -> query.put(name, values.getFirst()));
        var key = route == OperatorRoute.RUN_JOB ? RequestContexts.idempotencyKey(request) : Optional.<String>empty();
        var caller = request.caller();
        var context = route == OperatorRoute.END_SESSION ? contexts.knowing(request) : contexts.of(request);
        return service.serve(
                new OperatorRequest(route, variables, query, body, key, ApiParameter.USER.in(request)),
                new OperatorService.Sender(caller.name(), caller::mayRead),
                context.reading(topic -> Authorization.refusal(caller, Operation.READ_TOPICS, topic)));
    }
}

package dev.synod.api.operator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request of an {@link OperatorRoute}.
 *
 * @param variables those of the route's path, in its order
 * @param body a record of the route's type
 * @param user the person for whom an application asks
 */
public record OperatorRequest(
        OperatorRoute route,
        List<String> variables,
        Map<String, String> query,
        Optional<Object> body,
        Optional<String> idempotencyKey,
        Optional<String> user) {

    public OperatorRequest {
        variables = List.copyOf(variables);
        query = Map.copyOf(query);
    }

    /** A request that has only a path. */
    public static OperatorRequest of(OperatorRoute route, String... variables) {
        return new OperatorRequest(
                route, List.of(variables), Map.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns this request with a further query parameter. */
    public OperatorRequest with(String parameter, String value) {
        var more = new HashMap<>(query);
        more.put(parameter, value);
        return new OperatorRequest(route, variables, more, body, idempotencyKey, user);
    }

    public OperatorRequest withBody(Object record) {
        return new OperatorRequest(route, variables, query, Optional.of(record), idempotencyKey, user);
    }

    public OperatorRequest by(Optional<String> person) {
        return new OperatorRequest(route, variables, query, body, idempotencyKey, person);
    }

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(query.get(name));
    }
}

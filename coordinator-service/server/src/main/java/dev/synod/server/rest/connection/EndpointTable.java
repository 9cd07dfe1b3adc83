package dev.synod.server.rest.connection;

import dev.synod.server.rest.http.ApiOperation;
import dev.synod.service.Deferred;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import tools.jackson.databind.json.JsonMapper;

/** The endpoints of the API that read only JSON and can answer with it, as Spring MVC has found them. */
final class EndpointTable {

    private static final String API = "/v1/";

    private final JsonMapper mapper;
    private final Map<String, List<Endpoint>> endpoints = new HashMap<>();

    EndpointTable(Map<RequestMappingInfo, HandlerMethod> found, JsonMapper mapper) {
        this.mapper = mapper;
        found.forEach(this::add);
        // A path without names is more specific.
        endpoints.values().forEach(list -> list.sort(Comparator.comparingInt(Endpoint::names)));
    }

    /** Returns an argument of an endpoint's method. */
    private interface Argument {

        @Nullable Object of(DirectRequest request, List<String> path);
    }

    /**
     * An endpoint.
     *
     * @param path the segments of its path; those that begin with a brace stand for any name
     * @param body whether it reads a body; empty if the request may or may not have one
     * @param status HTTP status of a success
     */
    record Endpoint(
            String pattern,
            List<String> path,
            HandlerMethod handler,
            int status,
            Optional<Boolean> body,
            List<Argument> arguments) {

        private boolean matches(List<String> asked) {
            for (int segment = 0; segment < path.size(); segment++) {
                boolean isName = path.get(segment).charAt(0) == '{';
                if (isName ? asked.get(segment).isEmpty() : !path.get(segment).equals(asked.get(segment))) {
                    return false;
                }
            }
            return true;
        }

        /** Whether it returns at once, so that an event loop may call it. */
        boolean isDeferred() {
            return handler.getMethod().getReturnType() == Deferred.class;
        }

        private int names() {
            return (int) path.stream().filter(segment -> segment.startsWith("{")).count();
        }

        /**
         * Returns the arguments for a request; empty if it needs a body and that is {@code null}.
         *
         * @param asked the segments of its path
         * @throws tools.jackson.core.JacksonException if the body is not what the endpoint reads
         */
        Optional<List<@Nullable Object>> arguments(DirectRequest request, List<String> asked) {
            var values = new ArrayList<@Nullable Object>(arguments.size());
            for (var argument : arguments) {
                var value = argument.of(request, asked);
                if (value == null && body.orElse(false)) {
                    return Optional.empty();
                }
                values.add(value);
            }
            return Optional.of(values);
        }

        /** Returns the values of the path's variables by their names. */
        Map<String, String> variables(List<String> asked) {
            var variables = new HashMap<String, String>();
            for (int segment = 0; segment < path.size(); segment++) {
                var name = path.get(segment);
                if (name.charAt(0) == '{') {
                    variables.put(name.substring(1, name.length() - 1), asked.get(segment));
                }
            }
            return variables;
        }

        /** Returns the argument that is the request's body; null if there is none. */
        @Nullable Object bodyIn(List<@Nullable Object> values) {
            for (var parameter : handler.getMethodParameters()) {
                if (parameter.hasParameterAnnotation(RequestBody.class)) {
                    return values.get(parameter.getParameterIndex());
                }
            }
            return null;
        }

        @Nullable Object call(List<@Nullable Object> values) throws InvocationTargetException, IllegalAccessException {
            return handler.getMethod().invoke(handler.getBean(), values.toArray());
        }
    }

    Optional<Endpoint> find(String method, List<String> asked) {
        for (var endpoint : endpoints.getOrDefault(method + asked.size(), List.of())) {
            if (endpoint.matches(asked)) {
                return Optional.of(endpoint);
            }
        }
        return Optional.empty();
    }

    /** Returns the segments of a path of the API; none if it is another one. */
    static List<String> segments(String path) {
        return path.startsWith(API) ? List.of(path.substring(API.length()).split("/", -1)) : List.of();
    }

    private void add(RequestMappingInfo info, HandlerMethod handler) {
        var operation = handler.getMethodAnnotation(ApiOperation.class);
        var produced = info.getProducesCondition().getProducibleMediaTypes();
        boolean isJson = (produced.isEmpty() || produced.contains(MediaType.APPLICATION_JSON))
                && info.getConsumesCondition().getConsumableMediaTypes().stream().allMatch(this::isJson);
        if (operation == null || !isJson) {
            return;
        }
        for (var pattern : info.getPatternValues()) {
            var path = segments(pattern);
            var arguments = arguments(handler.getMethod(), path);
            if (!path.isEmpty() && arguments.isPresent()) {
                var endpoint = new Endpoint(
                        pattern,
                        path,
                        handler.createWithResolvedBean(),
                        operation.status(),
                        body(handler.getMethod()),
                        arguments.get());
                info.getMethodsCondition()
                        .getMethods()
                        .forEach(method -> endpoints
                                .computeIfAbsent(method.name() + path.size(), key -> new ArrayList<>())
                                .add(endpoint));
            }
        }
    }

    private boolean isJson(MediaType type) {
        return type.equals(MediaType.APPLICATION_JSON);
    }

    private static Optional<Boolean> body(Method method) {
        for (var parameter : method.getParameters()) {
            var body = parameter.getAnnotation(RequestBody.class);
            if (body != null) {
                return body.required() ? Optional.of(true) : Optional.empty();
            }
        }
        return Optional.of(false);
    }

    /** Empty if the method has a parameter that only Spring MVC knows. */
    private Optional<List<Argument>> arguments(Method method, List<String> path) {
        var names = Objects.requireNonNull(new DefaultParameterNameDiscoverer().getParameterNames(method));
        var arguments = new ArrayList<Argument>();
        for (int index = 0; index < names.length; index++) {
            argument(method.getParameters()[index], names[index], path).ifPresent(arguments::add);
        }
        return arguments.size() == names.length ? Optional.of(arguments) : Optional.empty();
    }

    private Optional<Argument> argument(Parameter parameter, String name, List<String> path) {
        if (parameter.getType() == HttpServletRequest.class) {
            return Optional.of((request, asked) -> request);
        }
        if (parameter.isAnnotationPresent(PathVariable.class)) {
            int segment = path.indexOf("{" + name + "}");
            return segment < 0 ? Optional.empty() : Optional.of((request, asked) -> asked.get(segment));
        }
        if (parameter.isAnnotationPresent(RequestBody.class)) {
            var reader = mapper.readerFor(mapper.constructType(parameter.getParameterizedType()));
            return Optional.of((request, asked) ->
                    request.body().length == 0 ? null : reader.readValue(request.body()));
        }
        return Optional.empty();
    }
}

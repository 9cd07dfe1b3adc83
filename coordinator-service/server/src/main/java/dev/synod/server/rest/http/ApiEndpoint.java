package dev.synod.server.rest.http;

import dev.synod.service.Deferred;
import dev.synod.service.InvalidRequestException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** A method of a controller below {@code /v1}, as Spring Web's annotations and the API's own describe it. */
public final class ApiEndpoint {

    private final String pattern;
    private final List<String> segments;
    private final RequestMappingInfo mapping;
    private final HandlerMethod handler;
    private final ApiOperation operation;
    private final List<MediaType> consumed;
    private final List<MediaType> produced;
    private final List<Function<RestRequest, @Nullable Object>> arguments = new ArrayList<>();
    private Optional<ObjectReader> reader = Optional.empty();
    private boolean needsBody;

    /** @throws IllegalStateException if the method has something that an endpoint cannot have */
    ApiEndpoint(String pattern, RequestMappingInfo mapping, HandlerMethod handler, JsonMapper mapper) {
        this.pattern = pattern;
        this.mapping = mapping;
        this.handler = handler.createWithResolvedBean();
        segments = List.of(pattern.substring(1).split("/", -1));
        consumed = List.copyOf(mapping.getConsumesCondition().getConsumableMediaTypes());
        produced = List.copyOf(mapping.getProducesCondition().getProducibleMediaTypes());
        operation = annotation(ApiOperation.class).orElseThrow(() -> unsupported("no @ApiOperation"));
        if (!mapping.getParamsCondition().isEmpty() || !mapping.getHeadersCondition().isEmpty()) {
            throw unsupported("a condition on parameters or headers");
        }
        for (var parameter : handler.getMethod().getParameters()) {
            arguments.add(argument(parameter, mapper));
        }
        ReflectionUtils.makeAccessible(handler.getMethod());
    }

    private Function<RestRequest, @Nullable Object> argument(Parameter parameter, JsonMapper mapper) {
        if (parameter.getType() == RestRequest.class) {
            return request -> request;
        }
        int segment = segmentOf(parameter.getName());
        if (parameter.isAnnotationPresent(PathVariable.class) && parameter.getType() == String.class && segment >= 0) {
            return request -> request.head().segments().get(segment);
        }
        var body = parameter.getAnnotation(RequestBody.class);
        if (body == null) {
            throw unsupported("the parameter " + parameter.getName() + ", which is no RestRequest, variable or body");
        }
        needsBody = body.required();
        var type = mapper.constructType(parameter.getParameterizedType());
        reader = Optional.of(mapper.reader().without(DeserializationFeature.EAGER_DESERIALIZER_FETCH).forType(type));
        return request -> request.body().orElse(null);
    }

    private IllegalStateException unsupported(String what) {
        return new IllegalStateException("the endpoint " + handler + " has " + what);
    }

    /** Its path, with the variables in braces. */
    public String pattern() {
        return pattern;
    }

    public <A extends Annotation> Optional<A> annotation(Class<A> type) {
        return Optional.ofNullable(handler.getMethodAnnotation(type));
    }

    /** The HTTP status of a success. */
    int status() {
        return operation.status();
    }

    /** Whether it returns at once, so that an event loop may call it. */
    public boolean isDeferred() {
        return handler.getMethod().getReturnType() == Deferred.class;
    }

    /** Whether it returns the commands in its request, each of which is then checked and served. */
    public boolean hasCommands() {
        return handler.getMethod().getReturnType() == CommandBatch.class;
    }

    boolean isCommand() {
        return operation.isCommand();
    }

    List<String> segments() {
        return segments;
    }

    /** Negative if the path has no such variable. */
    int segmentOf(String variable) {
        return segments.indexOf("{" + variable + "}");
    }

    /** @param path has as many segments as this endpoint's */
    boolean isAt(List<String> path) {
        for (int at = 1; at < segments.size(); at++) {
            if (segments.get(at).charAt(0) == '{' ? path.get(at).isEmpty() : !segments.get(at).equals(path.get(at))) {
                return false;
            }
        }
        return true;
    }

    Set<RequestMethod> methods() {
        return mapping.getMethodsCondition().getMethods();
    }

    boolean allows(String method) {
        var known = RequestMethod.resolve(method.equals("HEAD") ? "GET" : method);
        return known != null && methods().contains(known);
    }

    List<MediaType> consumed() {
        return consumed.isEmpty() ? List.of(MediaType.APPLICATION_JSON) : consumed;
    }

    List<MediaType> produced() {
        return produced;
    }

    /** Many clients add a type to each POST, also to one without a body. */
    boolean consumes(RestRequest request) {
        if (reader.isEmpty() || (request.bytes().length == 0 && !needsBody)) {
            return true;
        }
        return MediaTypes.ofBody(request).filter(type -> type.isPresentIn(consumed())).isPresent();
    }

    boolean produces(RestRequest request) {
        var accepted = MediaTypes.accepted(request);
        return produced.isEmpty()
                || accepted.isEmpty()
                || accepted.stream().anyMatch(type -> produced.stream().anyMatch(type::isCompatibleWith));
    }

    /** Returns the request's body; null if it has none, and needs none. */
    @Nullable Object read(RestRequest request) {
        if (reader.isEmpty()) {
            return null;
        }
        if (request.bytes().length > operation.largestBody()) {
            throw new InvalidRequestException(HttpProblems.tooLarge(operation.largestBody()));
        }
        try {
            var body = request.bytes().length == 0 ? null : read(reader.get(), request);
            if (body == null && needsBody) {
                throw InvalidRequestException.because("body", "is required: a JSON object");
            }
            return body;
        } catch (JacksonException unreadable) {
            throw new InvalidRequestException(BodyErrors.problem(unreadable));
        }
    }

    /** Jackson itself tells the encodings of Unicode. */
    private static @Nullable Object read(ObjectReader reader, RestRequest request) {
        var charset = MediaTypes.ofBody(request).map(MediaType::getCharset).filter(it -> !it.name().startsWith("UTF"));
        return charset.isPresent()
                ? reader.readValue(new String(request.bytes(), charset.get()))
                : reader.readValue(request.bytes());
    }

    Object call(RestRequest request) {
        var values = new @Nullable Object[arguments.size()];
        Arrays.setAll(values, index -> arguments.get(index).apply(request));
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(handler.getMethod(), handler.getBean(), values));
    }
}

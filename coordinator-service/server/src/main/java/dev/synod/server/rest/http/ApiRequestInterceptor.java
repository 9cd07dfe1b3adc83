package dev.synod.server.rest.http;

import dev.synod.coordination.name.Position;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * Checks each request of the API before its endpoint. Refuses unknown and repeated query parameters, and parameters in
 * the path. Notes the time in {@code Synod-Timeout}.
 *
 * <p>Lets a request with the header {@code Synod-After} wait until this instance has learned that position, and a
 * {@link LargeRead} until it has its turn.
 *
 * <p>It is an interceptor, not a filter, because it must know the endpoint. A request without a query needs two checks.
 */
public final class ApiRequestInterceptor implements HandlerInterceptor {

    /** The request attribute that ends the turn of a large read. */
    private static final String TURN = ApiRequestInterceptor.class.getName() + ".turn";

    private final NodeClient node;
    private final RequestContexts contexts;
    private final ReplyWriter writer;
    private final Map<Method, Set<String>> known = new ConcurrentHashMap<>();
    private final Map<Method, ClientRoom> rooms = new ConcurrentHashMap<>();

    public ApiRequestInterceptor(NodeClient node, RequestContexts contexts, ReplyWriter writer) {
        this.node = node;
        this.contexts = contexts;
        this.writer = writer;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        checkParameters(request, handler);
        RequestContexts.readTimeout(request);
        var after = RequestContexts.position(request, RequestContexts.SYNOD_AFTER);
        var reached = after.map(position -> node.awaitPosition(new Position(position), contexts.of(request)));
        if (reached.isPresent() && reached.get() instanceof Result.Failed<Result.Done> late) {
            writer.write(late, HttpServletResponse.SC_OK, request, response);
            return false;
        }
        return !(handler instanceof HandlerMethod method) || awaitTurn(request, response, method);
    }

    /** Refuses the request if its turn does not come. */
    private boolean awaitTurn(HttpServletRequest request, HttpServletResponse response, HandlerMethod method)
            throws IOException {
        var large = method.getMethodAnnotation(LargeRead.class);
        if (large == null) {
            return true;
        }
        var room = rooms.computeIfAbsent(method.getMethod(), first -> new ClientRoom(large.atOnce()));
        var client = ClientConnection.of(request);
        boolean hasTurn = large.atOnce() == 1 ? room.enterIfFree(client, 1) : room.enter(client, 1);
        if (hasTurn) {
            request.setAttribute(TURN, (Runnable) () -> room.leave(client, 1));
        } else {
            writer.write(node.busyWithLargeReads(large.atOnce()), HttpServletResponse.SC_OK, response);
        }
        return hasTurn;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception thrown) {
        if (request.getAttribute(TURN) instanceof Runnable end) {
            end.run();
        }
    }

    private void checkParameters(HttpServletRequest request, Object handler) {
        if (request.getRequestURI().indexOf(';') >= 0) {
            // Otherwise Spring would read "a;b" as the name "a".
            throw InvalidRequestException.because("path", "must not have a \";\"");
        }
        if (request.getQueryString() != null && handler instanceof HandlerMethod method) {
            check(request.getParameterMap(),
                    known.computeIfAbsent(method.getMethod(), ApiRequestInterceptor::of));
        }
    }

    private static void check(Map<String, String[]> given, Set<String> known) {
        RequestValidation validation = new RequestValidation();
        given.forEach((name, values) -> {
            if (!known.contains(name)) {
                validation.reject(name, "is unknown. This request takes " + names(known));
            } else if (values.length != 1) {
                validation.reject(name, "must be given once");
            }
        });
        validation.check();
    }

    private static String names(Set<String> known) {
        return known.isEmpty() ? "no query parameters" : known.stream().sorted().collect(Collectors.joining(", "));
    }

    private static Set<String> of(Method method) {
        AcceptsParameters parameters = AnnotatedElementUtils.findMergedAnnotation(method, AcceptsParameters.class);
        return parameters == null
                ? Set.of()
                : Arrays.stream(parameters.value())
                        .filter(parameter -> parameter.place() == ApiParameter.Place.QUERY)
                        .map(ApiParameter::text)
                        .collect(Collectors.toUnmodifiableSet());
    }
}

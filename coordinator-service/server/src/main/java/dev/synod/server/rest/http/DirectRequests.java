package dev.synod.server.rest.http;

import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.http.EndpointTable.Endpoint;
import dev.synod.service.InvalidRequestException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers ordinary requests without Tomcat's servlets and Spring MVC, which need several times as long as the endpoint
 * itself. Most of that time goes to the JVM's compilers, which must first compile them.
 *
 * <p>It calls the same endpoints after the same checks. Whatever is unusual is left to Tomcat, as if this class did not
 * exist: other formats, encoded characters, bodies that cannot be read. So only Tomcat and Spring MVC refuse requests
 * for their form, their path or their method.
 */
public final class DirectRequests {

    private static final String ANYTHING = "*/*";

    /** A stopping instance waits so long for the last answers. */
    private static final long LAST_SECONDS = 3;

    private final EndpointTable endpoints;
    private final ApiRequestInterceptor rules;
    private final ReplyWriter writer;
    private final RequestMeters meters;
    private final Tracing tracing;
    private final Predicate<HttpServletRequest> isServed;
    private final Phaser running = new Phaser(1);

    /**
     * @param mapping has the endpoints
     * @param isServed whether no filter would refuse the request
     */
    public DirectRequests(
            RequestMappingHandlerMapping mapping,
            ApiRequestInterceptor rules,
            ReplyWriter writer,
            RequestMeters meters,
            Tracing tracing,
            Predicate<HttpServletRequest> isServed) {
        this.endpoints = new EndpointTable(mapping.getHandlerMethods(), writer.mapper());
        this.rules = rules;
        this.writer = writer;
        this.meters = meters;
        this.tracing = tracing;
        this.isServed = isServed;
    }

    /** A request, its endpoint, and the arguments with which to call it. */
    record Call(DirectRequest request, Endpoint endpoint, List<@Nullable Object> arguments) {}

    /** Empty if only Tomcat can answer the request. Nothing is done yet. */
    Optional<Call> read(DirectRequest request) {
        if (!request.isPlain()) {
            return Optional.empty();
        }
        var path = EndpointTable.segments(request.getRequestURI());
        var endpoint = endpoints.find(request.getMethod(), path);
        if (endpoint.isEmpty() || !isOrdinary(request, endpoint.get()) || !isServed.test(request)) {
            return Optional.empty();
        }
        try {
            return endpoint.get()
                    .arguments(request, path)
                    .map(arguments -> new Call(request, endpoint.get(), arguments));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isOrdinary(DirectRequest request, Endpoint endpoint) {
        var accept = request.getHeader("Accept");
        boolean hasBody = request.body().length > 0;
        return (accept == null || accept.equals(ANYTHING) || accept.equals(MediaTypes.JSON))
                && endpoint.body().map(needed -> needed == hasBody).orElse(true)
                && (!hasBody || MediaTypes.JSON.equals(request.getHeader("Content-Type")));
    }

    /**
     * Answers a request that has its place.
     *
     * @throws IOException if the client has gone
     */
    void answer(Call call, ServedConnection connection, SocketWrapperBase<?> socket) throws IOException {
        running.register();
        try {
            call.request().setAttribute(ClientConnection.ATTRIBUTE, connection);
            var response = new DirectResponse(socket);
            var span = tracing.begin(call.request());
            try {
                answer(call, response);
                response.end();
            } finally {
                span.end(call.request().getMethod(), call.endpoint().pattern(), response.getStatus());
            }
            meters.answered(call.request().getMethod(), call.endpoint().pattern(), response.getStatus(), connection);
        } finally {
            running.arriveAndDeregister();
        }
    }

    private void answer(Call call, HttpServletResponse response) throws IOException {
        try {
            if (rules.preHandle(call.request(), response, call.endpoint().handler())) {
                var answer = call.endpoint().call(call.arguments());
                writer.write(answer, call.endpoint().status(), call.request(), response);
            }
        } catch (InvocationTargetException thrown) {
            refuse(Objects.requireNonNullElse(thrown.getCause(), thrown), response);
        } catch (IllegalAccessException | RuntimeException thrown) {
            refuse(thrown, response);
        } finally {
            rules.afterCompletion(call.request(), response, call.endpoint().handler(), null);
        }
    }

    private void refuse(Throwable thrown, HttpServletResponse response) throws IOException {
        switch (thrown) {
            case InvalidRequestException refused ->
                ProblemResponses.write(refused.problem(), writer.mapper(), response);
            case IOException clientGone -> throw clientGone;
            case Error error -> throw error;
            default -> ProblemResponses.write(ProblemExceptionHandler.internal(thrown), writer.mapper(), response);
        }
    }

    /** Waits until the requests that have begun are answered, for a few seconds. */
    void await() {
        try {
            running.awaitAdvanceInterruptibly(running.arrive(), LAST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException tooLong) {
            // The connections are closed soon.
        }
    }
}

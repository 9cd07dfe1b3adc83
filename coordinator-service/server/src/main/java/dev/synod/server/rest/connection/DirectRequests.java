package dev.synod.server.rest.connection;

import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.connection.EndpointTable.Endpoint;
import dev.synod.server.rest.http.ApiRequestInterceptor;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.ProblemExceptionHandler;
import dev.synod.server.rest.http.ProblemResponses;
import dev.synod.server.rest.http.ReplyWriter;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.service.Deferred;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.NodeClient;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.core.JacksonException;

/**
 * Answers ordinary requests without Tomcat's servlets and Spring MVC, which need several times as long as the endpoint
 * itself. Most of that time goes to the JVM's compilers, which must first compile them.
 *
 * <p>It calls the same endpoints after the same checks. Whatever is unusual is left to Tomcat, as if this class did not
 * exist: other formats, unusual characters, bodies that cannot be read. So only Tomcat and Spring MVC refuse requests
 * for their form, their path or their method.
 */
public final class DirectRequests {

    /** The usual ways to ask for JSON. The lists are those of RestTemplate, axios and Java 17's HttpURLConnection. */
    private static final Set<String> ACCEPTING_JSON = Set.of(
            "*/*",
            MediaTypes.JSON,
            "application/json, application/*+json",
            "application/json, text/plain, */*",
            "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2");

    /** JSON among a few other types without parameters. Spring's RestTemplate lists all that it can read. */
    private static final Pattern LISTING_JSON =
            Pattern.compile("(%1$s, ?){0,8}application/json(, ?%1$s){0,8}".formatted("(\\w++/[-\\w.+*]++|\\*/\\*)"));

    private static final Set<String> JSON_TYPES =
            Set.of(MediaTypes.JSON, "application/json;charset=utf-8", "application/json; charset=utf-8");

    /** A stopping instance waits so long for the last answers. Without a quorum, they take a request's whole time. */
    private static final long LAST_SECONDS = NodeClient.REQUEST_TIME.toSeconds() + 1;

    private final EndpointTable endpoints;
    private final ApiRequestInterceptor rules;
    private final ReplyWriter writer;
    private final RequestMeters meters;
    private final Tracing tracing;
    private final List<DirectFilter> filters;
    private final EventLoop loop;
    private final Phaser running = new Phaser(1);

    /**
     * @param mapping has the endpoints
     * @param filters one for each servlet filter that could refuse a request, or must see it
     */
    public DirectRequests(
            RequestMappingHandlerMapping mapping,
            ApiRequestInterceptor rules,
            ReplyWriter writer,
            RequestMeters meters,
            Tracing tracing,
            List<DirectFilter> filters,
            EventLoop loop) {
        this.endpoints = new EndpointTable(mapping.getHandlerMethods(), writer.mapper());
        this.rules = rules;
        this.writer = writer;
        this.meters = meters;
        this.tracing = tracing;
        this.filters = List.copyOf(filters);
        this.loop = loop;
    }

    /** A request, its endpoint, and the arguments with which to call it. */
    record Call(DirectRequest request, Endpoint endpoint, List<@Nullable Object> arguments) {}

    /** Empty if only Tomcat can answer the request. Nothing is done yet. */
    Optional<Call> read(DirectRequest request) {
        return read(request, endpoint -> true);
    }

    /** As {@link #read}, but also empty if an event loop cannot answer the request. */
    Optional<Call> readDeferred(DirectRequest request) {
        return read(request, endpoint -> isDeferred(request, endpoint));
    }

    /** Whether an event loop can answer such a request. */
    boolean isDeferred(Call call) {
        return isDeferred(call.request(), call.endpoint());
    }

    /** The rules wait for a position before the endpoint is called. */
    private static boolean isDeferred(DirectRequest request, Endpoint endpoint) {
        return endpoint.isDeferred() && request.getHeader(RequestContexts.SYNOD_AFTER) == null;
    }

    private Optional<Call> read(DirectRequest request, Predicate<Endpoint> wanted) {
        if (!request.isPlain()) {
            return Optional.empty();
        }
        var path = EndpointTable.segments(request.decodedPath());
        var endpoint = endpoints.find(request.getMethod(), path).filter(wanted);
        if (endpoint.isEmpty() || !isOrdinary(request, endpoint.get()) || !isAccepted(request)) {
            return Optional.empty();
        }
        try {
            return endpoint.get()
                    .arguments(request, path)
                    .map(arguments -> new Call(request, endpoint.get(), arguments))
                    .filter(call -> filters.isEmpty() || isAllowed(call, path));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    private boolean isAccepted(DirectRequest request) {
        for (var filter : filters) {
            if (!filter.accepts(request)) {
                return false;
            }
        }
        return true;
    }

    private boolean isAllowed(Call call, List<String> path) {
        var request = call.request();
        var endpoint = call.endpoint();
        request.setAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE, endpoint.handler());
        request.setAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE, endpoint.variables(path));
        var body = endpoint.bodyIn(call.arguments());
        for (var filter : filters) {
            if (!filter.allows(request, endpoint.handler(), body)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOrdinary(DirectRequest request, Endpoint endpoint) {
        var accept = request.getHeader("Accept");
        var type = request.getHeader("Content-Type");
        boolean hasBody = request.body().length > 0;
        return request.isWithinLimits()
                && (accept == null || ACCEPTING_JSON.contains(accept) || LISTING_JSON.matcher(accept).matches())
                && endpoint.body().map(needed -> needed == hasBody).orElse(true)
                && (!hasBody || (type != null && JSON_TYPES.contains(type.toLowerCase(Locale.ROOT))));
    }

    /**
     * Takes a place for the request and calls its endpoint; empty if there is no place, and nothing was done.
     *
     * @param thread this thread; empty if it is an event loop
     */
    Optional<Exchange> begin(Call call, SocketWrapperBase<?> socket, Admission admission, Optional<Thread> thread) {
        var connection = new ServedConnection(() -> socket);
        connection.servedBy(thread);
        boolean hasPlace = call.request().isLarge()
                ? admission.enterLarge(connection, 0)
                : admission.enter(connection, call.request().priority());
        return hasPlace ? Optional.of(new Exchange(call, socket, connection, admission)) : Optional.empty();
    }

    /** What an endpoint has thrown. */
    private record Thrown(Throwable cause) {}

    /** The rules have answered the request, so its endpoint was not called. */
    private record Answered() {}

    /** A request that has begun. It may move from one thread to another, and one of them must end it. */
    final class Exchange {

        private final Call call;
        private final SocketWrapperBase<?> socket;
        private final ServedConnection connection;
        private final Admission admission;
        private final DirectResponse response;
        private final Tracing.RequestSpan span;
        private Deferred<?> left;
        private boolean isWritten;

        private Exchange(Call call, SocketWrapperBase<?> socket, ServedConnection connection, Admission admission) {
            this.call = call;
            this.socket = socket;
            this.connection = connection;
            this.admission = admission;
            response = new DirectResponse(socket, admission.largeBuffers(), this::addHeaders);
            running.register();
            call.request().setAttribute(ClientConnection.ATTRIBUTE, connection);
            call.request().setRemoteAddr(socket.getRemoteAddr());
            span = tracing.begin(call.request());
            left = attempt(this::callEndpoint);
        }

        private void addHeaders(DirectResponse answer) {
            filters.forEach(filter -> filter.addHeaders(call.request(), answer));
        }

        private Deferred<?> callEndpoint() throws IOException, ReflectiveOperationException {
            if (!rules.preHandle(call.request(), response, call.endpoint().handler())) {
                return new Deferred.Ready<>(new Answered());
            }
            var returned = Objects.requireNonNull(call.endpoint().call(call.arguments()));
            return returned instanceof Deferred<?> deferred ? deferred : new Deferred.Ready<>(returned);
        }

        private Deferred<?> attempt(Callable<Deferred<?>> work) {
            try (var _ = span.makeCurrent()) {
                return work.call();
            } catch (InvocationTargetException thrown) {
                return new Deferred.Ready<>(new Thrown(Objects.requireNonNullElse(thrown.getCause(), thrown)));
            } catch (Exception | Error thrown) {
                return new Deferred.Ready<>(new Thrown(thrown));
            }
        }

        boolean isKeeping() {
            return call.request().priority() == RequestPriority.KEEPING;
        }

        /** Goes on as far as an event loop may. Returns the node's answer if only that is missing. */
        Optional<CompletableFuture<?>> takeShortSteps() {
            while (left instanceof Deferred.Step<?> step) {
                if (!step.answer().isDone()) {
                    return Optional.of(step.answer());
                }
                if (!isShort(step)) {
                    break;
                }
                left = attempt(step.next()::get);
                // The node has answered, so this is a wait for a change. But a keep-alive may ask it twice.
                if (left instanceof Deferred.Step<?> next && !next.answer().isDone() && !isKeeping()) {
                    connection.startWaiting();
                }
            }
            return Optional.empty();
        }

        private static boolean isShort(Deferred.Step<?> step) {
            try {
                return step.isShort().getAsBoolean();
            } catch (RuntimeException defect) {
                return false; // the step itself reports it
            }
        }

        /**
         * Ends the request if that needs no waiting, neither for the node nor for the client. Otherwise, and after an
         * exception, {@link #end} must follow.
         */
        boolean endAtOnce() throws IOException {
            if (!(left instanceof Deferred.Ready<?>(var value)) || value instanceof Thrown) {
                return false;
            }
            response.neverBlock();
            if (!write(value)) {
                return false;
            }
            count();
            release();
            return true;
        }

        /** Ends the request in this thread. Returns false if the client has gone. */
        boolean end() {
            connection.servedBy(Optional.of(Thread.currentThread()));
            try {
                if (isWritten) {
                    socket.flush(true);
                } else {
                    write(attempt(() -> new Deferred.Ready<>(left.await())).await());
                }
                count();
                return true;
            } catch (IOException gone) {
                return false;
            } finally {
                release();
            }
        }

        private boolean write(Object value) throws IOException {
            isWritten = true;
            try {
                switch (value) {
                    case Thrown(var cause) -> refuse(cause);
                    case Answered _ -> {} // written already
                    default -> writer.write(value, call.endpoint().status(), call.request(), response);
                }
            } catch (RuntimeException thrown) {
                refuse(thrown);
            } finally {
                rules.afterCompletion(call.request(), response, call.endpoint().handler(), null);
            }
            return response.end();
        }

        private void refuse(Throwable thrown) throws IOException {
            switch (thrown) {
                case InvalidRequestException refused ->
                    ProblemResponses.write(refused.problem(), writer.mapper(), response);
                case IOException clientGone -> throw clientGone;
                case Error error -> throw error;
                default -> ProblemResponses.write(ProblemExceptionHandler.internal(thrown), writer.mapper(), response);
            }
        }

        private void count() {
            meters.answered(call.request().getMethod(), call.endpoint().pattern(), response.getStatus(), connection);
            if (!call.request().isLarge()) {
                admission.served(connection, call.request().priority());
            }
        }

        private void release() {
            span.end(call.request().getMethod(), call.endpoint().pattern(), response.getStatus());
            connection.leave();
            filters.forEach(filter -> filter.ended(call.request(), response));
            running.arriveAndDeregister();
        }
    }

    /** The thread for a {@link RequestLoop}. */
    EventLoop loop() {
        return loop;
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

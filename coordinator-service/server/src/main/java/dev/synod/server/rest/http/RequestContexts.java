package dev.synod.server.rest.http;

import dev.synod.api.clock.CausalContext;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorReason;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestValidation;
import dev.synod.service.RequestValidation.DurationLimits;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the API's own request headers, each of which may occur once, and creates the {@link RequestContext} of an HTTP
 * request from them.
 */
public final class RequestContexts {

    public static final String SYNOD_AFTER = "Synod-After";
    public static final String SYNOD_TIMEOUT = "Synod-Timeout";
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";
    public static final String LAST_EVENT_ID = "Last-Event-ID";

    public static final String SYNOD_SESSION = "Synod-Session";

    private static final Duration LOOK_UP = Duration.ofSeconds(1);

    private static final DurationLimits TIMEOUT =
            new DurationLimits(Duration.ofMillis(1), Duration.ofHours(24), NodeClient.REQUEST_TIME);

    private final WaitingRequests waiting;

    public RequestContexts(WaitingRequests waiting) {
        this.waiting = waiting;
    }

    /** For an endpoint that ignores the caller's causal context. */
    public RequestContext of(RestRequest request) {
        return of(request, CausalContext.EMPTY, LOOK_UP);
    }

    /** For an endpoint that takes {@link ApiParameter#SYNOD_CONTEXT}. */
    public RequestContext knowing(RestRequest request) {
        return of(request, context(request), LOOK_UP);
    }

    /**
     * For an endpoint that takes {@link ApiParameter#SYNOD_CONTEXT} and may wait.
     *
     * @param lookUp how often a waiting request checks that this instance is not closing
     */
    public RequestContext knowing(RestRequest request, Duration lookUp) {
        return of(request, context(request), lookUp);
    }

    private RequestContext of(RestRequest request, CausalContext known, Duration lookUp) {
        checkReason(request);
        return new RequestContext(
                known,
                ApiParameter.CONSISTENCY.in(request),
                waiting.waiter(request, lookUp),
                RequestContext.TopicAccess.ALL,
                request.requester());
    }

    private static void checkReason(RestRequest request) {
        var validation = new RequestValidation();
        new OperatorReason("", ApiParameter.REASON.in(request)).check(validation);
        validation.check();
    }

    /**
     * Reads how long the client of a request listens, which is at most a day. Called as soon as the request is
     * served.
     */
    public static void readTimeout(RestRequest request) {
        var text = only(request, SYNOD_TIMEOUT);
        if (text.isPresent() && request.givesUpAt().isEmpty()) {
            RequestValidation validation = new RequestValidation();
            Duration left = validation.duration(SYNOD_TIMEOUT, text, TIMEOUT);
            validation.check();
            request.setGivesUpAt(System.nanoTime() + left.toNanos());
        }
    }

    /** Reads a position from a header. */
    public static Optional<Long> position(RestRequest request, String header) {
        Optional<String> text = only(request, header);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        RequestValidation validation = new RequestValidation();
        Optional<Long> position = validation.number(header, text, 0);
        validation.check();
        return position;
    }

    /** The key that identifies the request, so that a retry is recognized. */
    public static Optional<String> idempotencyKey(RestRequest request) {
        return only(request, IDEMPOTENCY_KEY);
    }

    /** The caller's causal context; empty if the header is missing. */
    public static CausalContext context(RestRequest request) {
        return only(request, CausalContext.HEADER)
                .map(text -> {
                    RequestValidation validation = new RequestValidation();
                    Optional<CausalContext> context = validation.read(CausalContext.HEADER, text, CausalContext::parse);
                    validation.check();
                    return context.orElseThrow();
                })
                .orElse(CausalContext.EMPTY);
    }

    /** The session that publishes, for bodies that do not name it. */
    public static Optional<String> session(RestRequest request) {
        return only(request, SYNOD_SESSION);
    }

    private static Optional<String> only(RestRequest request, String header) {
        var all = request.head().headers().getOrEmpty(header);
        if (all.size() > 1) {
            throw InvalidRequestException.because(header, "must be given once");
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getFirst().strip());
    }
}

package dev.synod.client.rest;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Backoff;
import dev.synod.client.internal.Daemons;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All coordinators of the settings. A request goes to the preferred one, then to each of the others, and then again,
 * until it succeeds, is rejected or runs out of time. One that answers in another's place becomes the preferred one.
 */
final class Endpoints {

    private static final Logger LOG = LoggerFactory.getLogger(RestSynodClient.class);
    private static final long NANOS_BETWEEN_WARNINGS = Duration.ofMinutes(1).toNanos();
    private static final long NANOS_BETWEEN_SWEEPS = Duration.ofSeconds(5).toNanos();
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final Backoff PAUSES = new Backoff(SHORTEST_PAUSE, LONGEST_PAUSE);

    private static final Retry RETRY = Retry.of(
            "synod",
            RetryConfig.custom()
                    // The time of each request limits its retries, not a number.
                    .maxAttempts(Integer.MAX_VALUE)
                    .retryOnException(NotSettledException.class::isInstance)
                    .intervalBiFunction((attempt, result) -> pause(attempt, result.getLeft()))
                    .build());

    private final List<Endpoint> endpoints;
    private final List<CommandSender> senders;
    private final Json json;
    private final Supplier<RequestWindow> newWindow;

    /** One for each kind of request, so that a burst of one kind delays no other. */
    private final Map<Kind, RequestWindow> windows = new ConcurrentHashMap<>();

    private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());
    private volatile Consumer<FirstPositions> positions = firsts -> {};
    private volatile FirstPositions lastHeard = FirstPositions.ONE;
    private volatile int preferred;
    private volatile long nextSweep = System.nanoTime();

    private record Kind(String path, boolean mayWait) {}

    /** How one attempt of a request gets to a coordinator. */
    interface Route {

        Route ALONE = (sender, attempt, context) -> sender.endpoint().send(attempt, context);

        /** Alone too, but no further attempt follows one that may have taken effect. */
        Route AT_MOST_ONCE = (sender, attempt, context) -> sender.endpoint().send(attempt, context);

        /** With the commands of other threads. */
        Route TOGETHER = CommandSender::send;

        HttpAnswer send(CommandSender sender, ApiRequest attempt, Optional<String> context);
    }

    Endpoints(RestSettings settings, Json json, Supplier<RequestWindow> newWindow) {
        endpoints = settings.endpoints().stream()
                .map(address -> new Endpoint(address, settings))
                .toList();
        senders = endpoints.stream().map(CommandSender::new).toList();
        this.json = json;
        this.newWindow = newWindow;
    }

    /** Closes all idle connections. */
    void close() {
        endpoints.forEach(Endpoint::closeIdle);
    }

    Map<URI, CircuitBreaker.State> breakerStates() {
        var states = new LinkedHashMap<URI, CircuitBreaker.State>();
        endpoints.forEach(endpoint -> states.put(endpoint.address(), endpoint.breakerState()));
        return states;
    }

    synchronized void onFirstPositions(Consumer<FirstPositions> listener) {
        positions = positions.andThen(listener);
    }

    private FirstPositions parsed(String header) {
        var firsts = lastHeard;
        if (!firsts.toString().equals(header)) {
            firsts = FirstPositions.parse(header);
            lastHeard = firsts;
        }
        return firsts;
    }

    /** Sends a request and returns the successful answer. */
    HttpAnswer settle(ApiRequest request) {
        return settle(request, left -> request);
    }

    /** @param again returns the request for a retry, from what is left of its wait */
    HttpAnswer settle(ApiRequest request, Function<Duration, ApiRequest> again) {
        return settle(request, again, Route.ALONE);
    }

    HttpAnswer settle(ApiRequest request, Function<Duration, ApiRequest> again, Route route) {
        if (request.isKeepAlive()) { // they come regularly, and must not depend on the name service in a failover
            endpoints.forEach(Endpoint::refreshAddresses);
        }
        closeUnusedConnections();
        return CausalContextHolder.telling(() -> settled(new Rounds(request, again, route, context())));
    }

    /** Sends a command once, to the preferred coordinator, and returns at once. The result says if it has succeeded. */
    CompletableFuture<Boolean> begin(ApiRequest request, boolean isAwaited) {
        return senders.get(preferred).begin(request, context(), isAwaited).thenApply(answer -> {
            var success = answer.filter(HttpAnswer::isSuccess);
            success.flatMap(HttpAnswer::firstPositions).map(this::parsed).ifPresent(positions);
            return success.isPresent();
        });
    }

    /** Takes from a success what it says about the cluster, and what this thread now knows. */
    HttpAnswer noted(HttpAnswer answer) {
        answer.firstPositions().map(this::parsed).ifPresent(positions);
        answer.context().map(CausalContext::parse).ifPresent(CausalContextHolder::answered);
        return answer;
    }

    private void closeUnusedConnections() {
        long now = System.nanoTime();
        if (now - nextSweep >= 0) {
            nextSweep = now + NANOS_BETWEEN_SWEEPS;
            endpoints.forEach(Endpoint::closeUnused);
        }
    }

    private HttpAnswer settled(Rounds round) {
        try {
            return noted(Retry.decorateSupplier(RETRY, round::inTurn).get());
        } catch (NotSettledException interrupted) {
            throw (SynodException) interrupted.getCause();
        }
    }

    /**
     * Also sends a request that has succeeded to each other coordinator at which requests wait, and ends those waits if
     * that has stalled. Returns at once. Requests seldom wait at another than the preferred one, and not for long.
     */
    void probeOthers(ApiRequest request) {
        var usual = endpoints.get(preferred);
        for (var endpoint : endpoints) {
            if (!endpoint.equals(usual) && endpoint.hasWaits()) {
                Daemons.start("synod-probe", () -> probe(endpoint, request));
            }
        }
    }

    private static void probe(Endpoint endpoint, ApiRequest request) {
        try {
            endpoint.send(request, Optional.empty());
        } catch (SynodException silent) {
            LOG.debug("a coordinator at which requests wait does not answer: {}", silent.getMessage());
        }
        endpoint.endWaitsIfStalled();
    }

    /** A retry hides the refusal from its caller, who then only sees a slow call or a lock that was not free. */
    private void warnOfOverload(SynodException.Refused refusal) {
        long now = System.nanoTime();
        long due = nextWarning.get();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + NANOS_BETWEEN_WARNINGS)) {
            LOG.warn(
                    "Synod refuses requests, so calls may be slow or fail. If this lasts, give its nodes more heap, or"
                            + " add sidecars. {}",
                    refusal.getMessage());
        }
    }

    private static Optional<String> context() {
        var known = CausalContextHolder.current();
        return known.isEmpty() ? Optional.empty() : Optional.of(known.toString());
    }

    private static long pause(int attempt, Throwable failure) {
        var least = failure instanceof NotSettledException again ? again.pause() : Duration.ZERO;
        return Math.min(Math.max(PAUSES.after(attempt).toMillis(), least.toMillis()), LONGEST_PAUSE.toMillis());
    }

    /** One request with all its retries. */
    private final class Rounds {

        private final ApiRequest request;
        private final Function<Duration, ApiRequest> again;
        private final Route route;
        private final Optional<String> context;
        private final long begin = System.nanoTime();
        private boolean isLate;
        private boolean wasDenied;
        private @Nullable SynodException last;

        /** A 401 in this round. That coordinator's callers file may be older than that of the others. */
        private @Nullable SynodException unknownCaller;

        /** Another refusal in this round: that coordinator may know the caller. */
        private @Nullable SynodException otherRefusal;

        /** The last attempt that may have taken effect. */
        private Optional<SynodException.UnknownOutcome> open = Optional.empty();

        Rounds(ApiRequest request, Function<Duration, ApiRequest> again, Route route, Optional<String> context) {
            this.request = request;
            this.again = again;
            this.route = route;
            this.context = context;
        }

        HttpAnswer inTurn() {
            if (!request.mayBeDelayed()) {
                return once();
            }
            var window = windows.computeIfAbsent(new Kind(request.path(), request.mayWait()), first -> newWindow.get());
            try (var permit = window.enter(nanosLeft()).orElseThrow(this::notSent)) {
                isLate |= permit.hasWaited();
                return once();
            }
        }

        private RuntimeException notSent() {
            if (Thread.currentThread().isInterrupted()) {
                return end(new SynodException.Unavailable("interrupted while waiting"), Duration.ZERO);
            }
            var why = "this process has more requests than Synod answers in time; send fewer at once";
            return end(last == null ? new SynodException.Unavailable(why) : last, Duration.ZERO);
        }

        private long nanosLeft() {
            return request.patience().plus(request.waitAtMost()).toNanos() - (System.nanoTime() - begin);
        }

        /** Sends the request to each coordinator once. If none settles it, throws the last failure. */
        private HttpAnswer once() {
            var pause = Duration.ZERO;
            unknownCaller = null;
            otherRefusal = null;
            int usual = preferred;
            // A further keep-alive is sent because the first one takes long.
            int first = request.isKeepAlive() && endpoints.get(usual).hasUnansweredKeepAlive() ? usual + 1 : usual;
            for (int i = 0; i < endpoints.size() && mayRepeat(); i++) {
                int next = (first + i) % endpoints.size();
                var endpoint = endpoints.get(next);
                try {
                    var answer = route.send(senders.get(next), attempt(), context);
                    if (answer.isSuccess()) {
                        if (i > 0) {
                            preferred = next;
                            endWaits(first, i);
                        }
                        return answer;
                    }
                    var refused = json.refusal(answer);
                    last = refused.isPresent() ? noted(refused.get()) : endpoint.foreign(answer);
                    pause = answer.retryAfter().map(Endpoints::seconds).orElse(pause);
                } catch (SynodException.Unavailable | SynodException.UnknownOutcome silent) {
                    last = silent;
                }
                if (last instanceof SynodException.UnknownOutcome unknown && !request.isRead()) {
                    open = Optional.of(unknown);
                }
            }
            throw afterRound(pause);
        }

        private boolean mayRepeat() {
            return open.isEmpty() || !route.equals(Route.AT_MOST_ONCE);
        }

        private SynodException noted(SynodException.Refused answer) {
            var failure = unsettled(answer);
            if (answer.type() == ProblemType.UNAUTHENTICATED) {
                unknownCaller = failure;
            } else {
                otherRefusal = failure;
            }
            return failure;
        }

        private RuntimeException afterRound(Duration pause) {
            if (unknownCaller == null) {
                return end(Objects.requireNonNull(last, "the settings have at least one coordinator"), pause);
            }
            if (otherRefusal != null) {
                return end(otherRefusal, pause);
            }
            return open.isPresent() || takeSecondChance() ? end(unknownCaller, pause) : unknownCaller;
        }

        /** True once for a request that waits: its credentials or its rights may have changed during the wait. */
        private boolean takeSecondChance() {
            boolean isFirst = request.mayWait() && !wasDenied;
            wasDenied = true;
            return isFirst;
        }

        private ApiRequest attempt() {
            if (!isLate) {
                isLate = true;
                return request;
            }
            var left = request.waitAtMost().minusNanos(System.nanoTime() - begin);
            return again.apply(Duration.ofMillis(Math.max(0, left.toMillis())));
        }

        /** Ends the waits at those coordinators that this round has passed over because they have stalled. */
        private void endWaits(int first, int passed) {
            for (int i = 0; i < passed; i++) {
                endpoints.get((first + i) % endpoints.size()).endWaitsIfStalled();
            }
        }

        /** Returns the failure if a retry may help; throws it if Synod has rejected the request. */
        private SynodException unsettled(SynodException.Refused answer) {
            var type = answer.type();
            if (type == ProblemType.OVERLOADED) {
                warnOfOverload(answer);
            }
            var refused = open.map(earlier -> new SynodException.Refused(answer, earlier)).orElse(answer);
            if (type == ProblemType.TOO_MANY_REQUESTS) {
                return refused;
            }
            var message = String.valueOf(refused.getMessage());
            boolean isDenied = type == ProblemType.UNAUTHENTICATED || type == ProblemType.FORBIDDEN;
            if (isDenied && open.isPresent()) {
                // Perhaps Synod accepted an earlier request, and the token has changed since.
                return new SynodException.UnknownOutcome(message, refused);
            }
            if (type == ProblemType.UNAUTHENTICATED || (isDenied && takeSecondChance())) {
                return refused;
            }
            int status = refused.problem().status();
            if (status < 500 && status != ProblemType.TOO_MANY_REQUESTS.status()) {
                throw refused;
            }
            return type.happened() == ProblemType.Happened.NO
                    ? new SynodException.Unavailable(message, refused)
                    : new SynodException.UnknownOutcome(message, refused);
        }

        private RuntimeException end(SynodException failure, Duration pause) {
            var said = failure;
            if (failure instanceof SynodException.UnknownOutcome && request.isRead()) {
                said = new SynodException.Unavailable(String.valueOf(failure.getMessage()), failure);
            } else if (open.isPresent()) {
                said = new SynodException.UnknownOutcome(String.valueOf(failure.getMessage()), failure);
            }
            boolean isTime = nanosLeft() > 0 && mayRepeat();
            return isTime && !Thread.currentThread().isInterrupted() ? new NotSettledException(said, pause) : said;
        }
    }

    private static Duration seconds(String text) {
        try {
            return Duration.ofSeconds(Math.max(0, Long.parseLong(text.strip())));
        } catch (NumberFormatException isADate) {
            return SHORTEST_PAUSE;
        }
    }

    /** No coordinator has settled the request yet, and there is time for a retry. */
    static final class NotSettledException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Duration pause;

        NotSettledException(SynodException cause, Duration pause) {
            super(cause);
            this.pause = pause;
        }

        Duration pause() {
            return pause;
        }
    }
}

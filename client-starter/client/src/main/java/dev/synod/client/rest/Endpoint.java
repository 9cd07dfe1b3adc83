package dev.synod.client.rest;

import dev.synod.api.BearerToken;
import dev.synod.api.CommandsRequest;
import dev.synod.api.internal.host.HostAddresses;
import dev.synod.client.SynodException;
import dev.synod.client.internal.http.HttpConnection;
import dev.synod.client.internal.http.HttpConnection.NotConnectedException;
import dev.synod.client.internal.http.HttpConnection.Request;
import dev.synod.client.rest.Connections.Taken;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** One coordinator, with a circuit breaker of its own: if one coordinator does not answer, the others may. */
final class Endpoint {

    /**
     * Only missing answers open the breaker. Any answer counts as a success, even a 503. After a second, all requests
     * pass until the first of them ends.
     */
    private static final CircuitBreakerConfig SILENCE = CircuitBreakerConfig.custom()
            .slidingWindowSize(8)
            .minimumNumberOfCalls(4)
            .waitDurationInOpenState(Duration.ofSeconds(1))
            .permittedNumberOfCallsInHalfOpenState(1)
            .build();

    private final URI address;
    private final String base;
    private final Connections connections;
    private final Supplier<Optional<BearerToken>> token;
    private final TraceHeader trace;
    private final CircuitBreaker breaker;
    private final HandshakeLimit handshakes = new HandshakeLimit();

    /** The connections of the requests that wait for an answer, except keep-alives. */
    private final Set<Taken> waiting = ConcurrentHashMap.newKeySet();

    /** The same of keep-alives, which nobody ends early. */
    private final Set<Taken> keepingAlive = ConcurrentHashMap.newKeySet();

    /** Whether a short request has timed out since the last answer, or that answer was {@code not-serving}. */
    private volatile boolean isStalled;

    /** The addresses of the host at which that has happened since their last answer. */
    private final Set<InetAddress> stalledPeers = ConcurrentHashMap.newKeySet();

    Endpoint(URI address, RestSettings settings) {
        this.address = address;
        base = address.getRawPath().replaceAll("/+$", "");
        connections = new Connections(address, settings);
        token = settings.access().token();
        trace = settings.trace();
        breaker = CircuitBreaker.of(address.toString(), SILENCE);
    }

    /** What a request says about the thread that has asked: its causal context and its trace. */
    record Origin(Optional<String> context, Optional<String> trace) {

        static final Origin NONE = new Origin(Optional.empty(), Optional.empty());
    }

    /** Call this in the thread that asks. */
    Origin origin(Optional<String> context) {
        return new Origin(context, trace.current());
    }

    HttpAnswer send(ApiRequest request, Optional<String> context) {
        return send(request, origin(context));
    }

    /**
     * Sends a request once.
     *
     * @throws SynodException.Unavailable if it was not sent
     * @throws SynodException.UnknownOutcome if it may have been sent and no answer came
     */
    HttpAnswer send(ApiRequest request, Origin origin) {
        if (!"https".equalsIgnoreCase(address.getScheme()) || request.isKeepAlive() || connections.hasIdle()) {
            return send(request, origin, () -> {});
        }
        var turn = handshakes.await(request.timeout());
        try {
            return send(request, origin, turn::end);
        } finally {
            turn.end(); // after the breaker has seen a failure, so that the others do not each time out too
        }
    }

    private HttpAnswer send(ApiRequest request, Origin origin, Runnable connected) {
        if (breaker.tryAcquirePermission()) {
            breaker.releasePermission(); // as the only trial, a request that waits would keep all others out
        } else if (!request.isKeepAlive()) { // a keep-alive is not retried, and the session depends on it
            throw new SynodException.Unavailable(address + " did not answer the last requests");
        }
        try {
            var answer = answered(request, origin, connected);
            isStalled = answer.worst().isNotServing();
            breaker.onSuccess(0, TimeUnit.NANOSECONDS);
            return answer;
        } catch (SynodException silent) {
            if (!Thread.currentThread().isInterrupted()) {
                breaker.onError(0, TimeUnit.NANOSECONDS, silent);
            }
            throw silent;
        }
    }

    URI address() {
        return address;
    }

    CircuitBreaker.State breakerState() {
        return breaker.getState();
    }

    void closeUnused() {
        connections.closeUnused();
    }

    void closeIdle() {
        connections.closeIdle();
    }

    void refreshAddresses() {
        HostAddresses.OF_THIS_PROCESS.refresh(String.valueOf(address.getHost()));
    }

    boolean hasUnansweredKeepAlive() {
        return !keepingAlive.isEmpty();
    }

    boolean hasWaits() {
        return !waiting.isEmpty();
    }

    /**
     * Ends the requests that wait here, if this coordinator has stalled: it would not answer them either.
     * Call this when another coordinator has answered in its place, so that they can go there.
     */
    void endWaitsIfStalled() {
        if (isStalled) {
            endWaits(any -> true);
        }
    }

    private void endWaits(Predicate<HttpConnection> which) {
        for (var taken : List.copyOf(waiting)) {
            if (which.test(taken.connection()) && waiting.remove(taken)) {
                taken.connection().close();
            }
        }
    }

    /**
     * The failure if another server has answered in Synod's place. Does not quote the answer, which may contain the
     * request's token.
     */
    SynodException.UnknownOutcome foreign(HttpAnswer answer) {
        return new SynodException.UnknownOutcome(HttpConnection.notSynods(address, answer.status()));
    }

    /** What to add to a failure to connect. Nothing was sent, so its message cannot quote a token. */
    private static String tlsReason(IOException failure) {
        if (failure instanceof SSLHandshakeException) {
            return ": the TLS handshake failed: " + failure.getMessage()
                    + ". Check synod.client.ssl-bundle, and that the node's certificate names this host";
        }
        return failure instanceof SSLException ? ": " + failure.getMessage() : "";
    }

    /** The breaker logs the exceptions, so they must not contain secrets. */
    private HttpAnswer answered(ApiRequest request, Origin origin, Runnable connected) {
        try {
            return exchange(request, origin, connected);
        } catch (NotConnectedException failed) {
            throw new SynodException.Unavailable(
                    "cannot connect to " + address + tlsReason(failed.reason()), failed.reason());
        } catch (SSLHandshakeException alert) { // with TLS 1.3, it comes in place of the first answer
            throw new SynodException.UnknownOutcome(address + " has probably refused this application's certificate."
                    + " Check that synod.client.ssl-bundle has one that is valid, from an authority that Synod trusts");
        } catch (IOException failed) {
            if (Thread.currentThread().isInterrupted()) {
                throw new SynodException.UnknownOutcome("interrupted while waiting for the answer of " + address);
            }
            // Without the cause: it may quote the answer, and a proxy or a wrong server may send back the token.
            throw new SynodException.UnknownOutcome(address + " did not answer in time, or closed the connection ("
                    + failed.getClass().getSimpleName() + ")");
        } catch (SynodException interrupted) {
            throw interrupted;
        } catch (RuntimeException quoting) {
            // An error in this process. The message may contain a header, such as the token.
            var failed = new IllegalStateException("the HTTP client failed: " + quoting.getClass().getName());
            failed.setStackTrace(quoting.getStackTrace());
            throw failed;
        }
    }

    private Request request(ApiRequest request, Origin origin) {
        var headers = new HashMap<String, String>();
        request.idempotencyKey().ifPresent(key -> headers.put("Idempotency-Key", key));
        origin.context().ifPresent(known -> headers.put("Synod-Context", known));
        origin.trace().ifPresent(parent -> headers.put("traceparent", parent));
        token.get().ifPresent(known -> headers.put("Authorization", "Bearer " + known.secret()));
        return new Request(request.method().name(), base + request.target(), headers, request.body().orElse(""));
    }

    private HttpAnswer exchange(ApiRequest request, Origin origin, Runnable connected) throws IOException {
        var message = request(request, origin);
        if (request.isKeepAlive()) { // a further one is sent because the node of the others may hang
            keepingAlive.stream().sorted(Comparator.comparingLong(Taken::since)).forEach(connections::leave);
        }
        var taken = connections.take();
        var unanswered = request.isKeepAlive() ? keepingAlive : waiting;
        unanswered.add(taken);
        boolean isReusable = false;
        try {
            var received = taken.connection().send(message, request.answerTimeout(), connected);
            var answer = new HttpAnswer(
                    received.status(),
                    received.text(),
                    HttpAnswer.parsePosition(received.header("synod-position")),
                    received.header("synod-first-position"),
                    received.header("synod-context"),
                    received.header("retry-after"));
            if (request.path().equals(CommandsRequest.PATH)) {
                answer = CommandsJson.withCommands(answer);
            }
            var worst = answer.worst();
            noteAnswer(worst, taken);
            isReusable = !worst.isUnavailable();
            return answer;
        } catch (IOException failed) {
            noteFailure(failed instanceof NotConnectedException unsent ? unsent.reason() : failed, request, taken);
            throw failed;
        } finally {
            boolean isOpen = unanswered.remove(taken);
            connections.giveBack(taken, isReusable && isOpen);
        }
    }

    private void noteAnswer(HttpAnswer answer, Taken taken) {
        if (answer.isOverloaded()) { // to replace all connections would add to its load
            connections.avoid(taken);
        } else if (answer.isUnavailable()) {
            connections.leave(taken);
        }
        if (answer.isNotServing()) {
            taken.connection().peer().ifPresent(stalledPeers::add);
        } else if (answer.isSuccess() && !stalledPeers.isEmpty()) {
            // If another address has answered in place of a stalled one, the requests that wait there follow.
            taken.connection().peer().ifPresent(stalledPeers::remove);
            endWaits(connection -> connection.peer().filter(stalledPeers::contains).isPresent());
            stalledPeers.clear();
        }
    }

    private void noteFailure(IOException failure, ApiRequest request, Taken taken) {
        if (failure instanceof SocketTimeoutException) {
            connections.leave(taken);
            if (!request.mayWait()) {
                isStalled = true;
                taken.connection().peer().ifPresent(stalledPeers::add);
            }
        }
    }
}

package dev.synod.client.rest;

import dev.synod.api.BearerToken;
import dev.synod.api.host.HostAddresses;
import dev.synod.api.http.HttpConnection;
import dev.synod.api.http.HttpConnection.NotConnectedException;
import dev.synod.api.http.HttpConnection.Request;
import dev.synod.client.SynodException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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
    private final ConnectionPool connections;
    private final Supplier<Optional<BearerToken>> token;
    private final TraceHeader trace;
    private final CircuitBreaker breaker;
    private final HandshakeLimit handshakes = new HandshakeLimit();

    /** The connections of the requests that wait for an answer, except keep-alives. */
    private final Set<HttpConnection> waiting = ConcurrentHashMap.newKeySet();

    /** The same of keep-alives, which nobody ends early. */
    private final Set<HttpConnection> keepingAlive = ConcurrentHashMap.newKeySet();

    /** Whether a short request has timed out since the last answer, or that answer was {@code not-serving}. */
    private volatile boolean isStalled;

    Endpoint(URI address, ConnectionPool connections, RestSettings settings) {
        this.address = address;
        base = address.getRawPath().replaceAll("/+$", "");
        this.connections = connections;
        token = settings.access().token();
        trace = settings.trace();
        breaker = CircuitBreaker.of(address.toString(), SILENCE);
    }

    /**
     * Sends a request once.
     *
     * @throws SynodException.Unavailable if it was not sent
     * @throws SynodException.UnknownOutcome if it may have been sent and no answer came
     */
    HttpAnswer send(ApiRequest request, Optional<String> context) {
        if (!"https".equalsIgnoreCase(address.getScheme()) || request.isKeepAlive() || connections.hasIdle(address)) {
            return send(request, context, () -> {});
        }
        var turn = handshakes.await(request.timeout());
        try {
            return send(request, context, turn::end);
        } finally {
            turn.end(); // after the breaker has seen a failure, so that the others do not each time out too
        }
    }

    private HttpAnswer send(ApiRequest request, Optional<String> context, Runnable connected) {
        if (breaker.tryAcquirePermission()) {
            breaker.releasePermission(); // as the only trial, a request that waits would keep all others out
        } else if (!request.isKeepAlive()) { // a keep-alive is not retried, and the session depends on it
            throw new SynodException.Unavailable(address + " did not answer the last requests");
        }
        try {
            var answer = answered(request, context, connected);
            isStalled = answer.isNotServing();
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
            for (var connection : List.copyOf(waiting)) {
                if (waiting.remove(connection)) {
                    connection.close();
                }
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
    private HttpAnswer answered(ApiRequest request, Optional<String> context, Runnable connected) {
        try {
            return exchange(request, context, connected);
        } catch (NotConnectedException failed) {
            noteTimeout(failed.reason(), request);
            throw new SynodException.Unavailable(
                    "cannot connect to " + address + tlsReason(failed.reason()), failed.reason());
        } catch (SSLHandshakeException alert) { // with TLS 1.3, it comes in place of the first answer
            throw new SynodException.UnknownOutcome(address + " has probably refused this application's certificate."
                    + " Check that synod.client.ssl-bundle has one that is valid, from an authority that Synod trusts");
        } catch (IOException failed) {
            noteTimeout(failed, request);
            if (Thread.currentThread().isInterrupted()) {
                throw new SynodException.UnknownOutcome("interrupted while waiting for the answer of " + address);
            }
            // Without the cause: it may quote the answer, and a proxy or a wrong server may send back the token.
            throw new SynodException.UnknownOutcome(address + " did not answer in time, or closed the connection ("
                    + failed.getClass().getSimpleName() + ")");
        } catch (RuntimeException quoting) {
            // An error in this process. The message may contain a header, such as the token.
            var failed = new IllegalStateException("the HTTP client failed: " + quoting.getClass().getName());
            failed.setStackTrace(quoting.getStackTrace());
            throw failed;
        }
    }

    private void noteTimeout(IOException failure, ApiRequest request) {
        if (failure instanceof SocketTimeoutException) {
            connections.timedOut(address, request.answerTimeout());
            if (!request.mayWait()) {
                isStalled = true;
            }
        }
    }

    private Request request(ApiRequest request, Optional<String> context) {
        var headers = new HashMap<String, String>();
        request.idempotencyKey().ifPresent(key -> headers.put("Idempotency-Key", key));
        context.ifPresent(known -> headers.put("Synod-Context", known));
        trace.current().ifPresent(parent -> headers.put("traceparent", parent));
        token.get().ifPresent(known -> headers.put("Authorization", "Bearer " + known.secret()));
        return new Request(request.method().name(), base + request.target(), headers, request.body().orElse(""));
    }

    private HttpAnswer exchange(ApiRequest request, Optional<String> context, Runnable connected) throws IOException {
        var message = request(request, context);
        var pooled = connections.take(address);
        var unanswered = request.isKeepAlive() ? keepingAlive : waiting;
        unanswered.add(pooled.connection());
        boolean isWhole = false;
        try {
            var answer = pooled.connection().send(message, request.answerTimeout(), connected);
            isWhole = true;
            return new HttpAnswer(
                    answer.status(),
                    answer.text(),
                    HttpAnswer.parsePosition(answer.header("synod-position")),
                    answer.header("synod-first-position"),
                    answer.header("synod-context"),
                    answer.header("retry-after"));
        } finally {
            boolean isOpen = unanswered.remove(pooled.connection());
            if (isWhole && isOpen) {
                connections.giveBack(pooled);
            } else {
                pooled.connection().close();
            }
        }
    }
}

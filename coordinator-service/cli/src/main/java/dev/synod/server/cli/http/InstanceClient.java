package dev.synod.server.cli.http;

import dev.synod.api.BearerToken;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.http.HttpConnection;
import dev.synod.api.http.HttpConnection.Answer;
import dev.synod.api.http.HttpConnection.NotConnectedException;
import dev.synod.api.http.HttpConnection.Request;
import dev.synod.api.http.PathNames;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.PKIXReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.springframework.core.NestedExceptionUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Talks to one instance of Synod over HTTP.
 *
 * <p>Errors: {@link IOException} if the instance cannot be reached or does not answer in time, or if something else
 * answers in its place; the outcome is unknown then. {@link InterruptedIOException} if the calling thread was
 * interrupted; its interrupt flag is set again.
 */
public final class InstanceClient {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Duration TO_CONNECT = Duration.ofSeconds(2);

    /** An instance answers within 5 s, and the time that the request may wait for a lock. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final URI url;
    private final CallerToken token;
    private final Optional<SSLContext> trust;

    /** Sends no token; for an instance without callers, or one whose callers include this machine. */
    public InstanceClient(URI url) {
        this(url, new CallerToken(Optional.empty(), Optional.empty()), Optional.empty());
    }

    /**
     * Sends a token with each request.
     *
     * @param trust verifies the certificates of https; empty for Java's default
     */
    InstanceClient(URI url, CallerToken token, Optional<SSLContext> trust) {
        this.url = url;
        this.token = token;
        this.trust = trust;
    }

    public URI url() {
        return url;
    }

    /**
     * The instance on the host of {@code hostAndPort}, a peer's address. Token, scheme and API port stay the same.
     *
     * @throws IOException if peers can use this name, but HTTP cannot: it has an underscore, for example
     */
    public InstanceClient at(String hostAndPort) throws IOException {
        var host = hostAndPort.substring(0, hostAndPort.lastIndexOf(':'));
        var port = url.getPort() < 0 ? "" : ":" + url.getPort();
        var there = URI.create(url.getScheme() + "://" + host + port);
        if (there.getHost() == null) {
            throw new IOException("cannot ask " + host + " for its id, because HTTP does not allow this host name. Add"
                    + " the node with: synod members add ID " + hostAndPort);
        }
        return new InstanceClient(there, token, trust);
    }

    /** Creates a connection for many requests; it has not connected yet. */
    public HttpConnection connection() {
        return new HttpConnection(url, trust, TO_CONNECT);
    }

    /**
     * Sends a request on a connection of this instance, and does not read the token's file again.
     *
     * @param json empty for a request without a body
     */
    public HttpReply send(HttpConnection connection, String method, String path, String json) throws IOException {
        return reply(connection.send(new Request(method, path, headers(token.last()), json), ANSWER));
    }

    public HttpReply get(String path, Duration within) throws IOException {
        return reply(send("GET", path, "", within));
    }

    /** Fetches a file. */
    public Download download(String path, Duration within) throws IOException {
        var answer = send("GET", path, "", within);
        return new Download(answer.status(), answer.body(), answer.header("repr-digest"));
    }

    public HttpReply delete(String path, Duration within) throws IOException {
        return reply(send("DELETE", path, "", within));
    }

    public HttpReply put(String path, Map<String, ?> body, Duration within) throws IOException {
        return reply(send("PUT", path, JSON.writeValueAsString(body), within));
    }

    public HttpReply post(String path, Map<String, ?> body, Duration within) throws IOException {
        return reply(send("POST", path, JSON.writeValueAsString(body), within));
    }

    /** The same. The cluster does it only once, however often the request is sent with this key. */
    public HttpReply postOnce(String path, Map<String, ?> body, String idempotencyKey, Duration within)
            throws IOException {
        var headers = headers(token.newest());
        headers.put("Idempotency-Key", idempotencyKey);
        return reply(send(new Request("POST", path, headers, JSON.writeValueAsString(body)), within));
    }

    public HttpReply post(String path, Duration within) throws IOException {
        return reply(send("POST", path, "", within));
    }

    private static HttpReply reply(Answer answer) {
        return new HttpReply(answer.status(), answer.text());
    }

    private static Map<String, String> headers(Optional<BearerToken> token) {
        var headers = new HashMap<String, String>();
        token.ifPresent(secret -> headers.put("Authorization", "Bearer " + secret.secret()));
        return headers;
    }

    private Answer send(String method, String path, String json, Duration within) throws IOException {
        return send(new Request(method, path, headers(token.newest()), json), within);
    }

    /**
     * Sends a request, and checks that Synod itself has answered. Each success of its API has a position, and all else
     * is one of its problems. A proxy may answer 200 or 404 too, without asking Synod.
     */
    private Answer send(Request request, Duration within) throws IOException {
        if (segments(request.path()).anyMatch(PathNames::canChangePath)) {
            var problem = Problem.of(ProblemType.INVALID_REQUEST, "a name " + PathNames.RULE, Map.of());
            return new Answer(problem.status(), Map.of(), JSON.writeValueAsBytes(problem));
        }
        var answer = exchange(request, within);
        boolean isSynods = answer.status() < 300
                ? answer.headers().containsKey("synod-position")
                : reply(answer).problem().isPresent();
        if (!isSynods && request.path().startsWith("/v1/")) {
            throw new IOException(HttpConnection.notSynods(url, answer.status()));
        }
        return answer;
    }

    private static Stream<String> segments(String target) {
        return Stream.of(target.replaceFirst("\\?.*", "").split("/", -1))
                .skip(1)
                .map(segment -> URLDecoder.decode(segment, StandardCharsets.UTF_8));
    }

    private Answer exchange(Request request, Duration within) throws IOException {
        try (var connection = connection()) {
            return connection.send(request, within);
        } catch (IOException unanswered) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while waiting for " + url);
            }
            throw new IOException("no answer from " + url + ": " + why(unanswered));
        }
    }

    /**
     * Explains a failure without quoting a reply: a proxy or a wrong port may send back the request, with its token.
     * Only errors from before the request was sent are repeated.
     */
    private static String why(IOException unanswered) {
        var cause = unanswered instanceof NotConnectedException unsent ? unsent.reason() : unanswered;
        return switch (cause) {
            case UnknownHostException unknown -> "no machine has this name";
            case ConnectException refused -> "nothing listens there";
            case SocketTimeoutException late -> "it took too long";
            case SSLException unknown when isOfUnknownAuthority(unknown) ->
                "an unknown authority has signed its certificate. Give that authority's certificate with --ca FILE";
            case SSLException untrusted -> String.valueOf(untrusted.getMessage());
            default -> "the connection was lost, or something other than Synod answered";
        };
    }

    /** Java fails in another way if it knows an authority of the same name. */
    private static boolean isOfUnknownAuthority(SSLException failed) {
        var cause = NestedExceptionUtils.getRootCause(failed);
        return cause instanceof CertPathBuilderException
                || (cause instanceof CertPathValidatorException invalid
                        && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR);
    }
}

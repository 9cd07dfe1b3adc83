package dev.synod.server.cli.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.synod.api.BearerToken;
import dev.synod.client.internal.http.HttpConnection;
import dev.synod.client.internal.http.HttpConnection.Answer;
import dev.synod.client.internal.http.HttpConnection.NotConnectedException;
import dev.synod.client.internal.http.HttpConnection.Request;
import dev.synod.client.internal.http.PathNames;
import dev.synod.client.rest.ClientCredentials;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.springframework.core.NestedExceptionUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Talks to an instance of Synod over HTTP. If it has several addresses, it stays with one instance until that fails,
 * and then goes on at the next. It never sends a change again that may have taken effect: a second break of a lock
 * would hit the next holder.
 *
 * <p>Errors: {@link IOException} if no instance can be reached or answers in time, or if something else
 * answers in its place; the outcome is unknown then. {@link InterruptedIOException} if the calling thread was
 * interrupted; its interrupt flag is set again.
 */
public final class InstanceClient {

    private static final JsonMapper JSON = JsonMapper.builder()
            .changeDefaultPropertyInclusion(absent -> absent.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .build();

    public static final Duration TO_CONNECT = Duration.ofSeconds(2);

    /** An instance answers within 5 s, and the time that the request may wait for a lock. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final List<URI> urls;
    private final CallerToken token;
    private final Optional<SSLContext> trust;
    private final ApplicationLogin login;
    private volatile URI url;

    /** Sends no token; for an instance without callers, or one whose callers include this machine. */
    public InstanceClient(URI url) {
        this(List.of(url), new CallerToken(Optional.empty(), Optional.empty()), Optional.empty());
    }

    /**
     * Sends a token with each request.
     *
     * @param trust verifies the certificates of https; empty for Java's default
     */
    InstanceClient(List<URI> urls, CallerToken token, Optional<SSLContext> trust) {
        this(urls, token, trust, ApplicationLogin.NONE);
    }

    InstanceClient(List<URI> urls, CallerToken token, Optional<SSLContext> trust, ApplicationLogin login) {
        this.login = login;
        this.urls = List.copyOf(urls);
        url = urls.getFirst();
        this.token = token;
        this.trust = trust;
    }

    /** The instance that has answered last; the first one if none has. */
    public URI url() {
        return url;
    }

    /** All instances, in the order in which the user has named them. */
    public List<URI> urls() {
        return urls;
    }

    /** The token and the trusted authorities, for a client that keeps a session. */
    public ClientCredentials credentials() {
        return new ClientCredentials(token::newest, () -> trust);
    }

    /** A client for each instance, which asks no other. */
    public List<InstanceClient> each() {
        return urls.stream().map(one -> new InstanceClient(List.of(one), token, trust, login)).toList();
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
        return new InstanceClient(List.of(there), token, trust);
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
        var request = new Request(method, ApplicationLogin.pathOf(url) + path, headers(token.last()), json);
        return reply(connection.send(request, ANSWER));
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

    public HttpReply put(String path, Object body, Duration within) throws IOException {
        return reply(send("PUT", path, JSON.writeValueAsString(body), within));
    }

    public HttpReply post(String path, Object body, Duration within) throws IOException {
        return reply(send("POST", path, JSON.writeValueAsString(body), within));
    }

    /** The same. The cluster does it only once, however often the request is sent with this key. */
    public HttpReply postOnce(String path, Object body, String idempotencyKey, Duration within) throws IOException {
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

    /** Refuses a name, as an instance would, if a proxy could take a path with it for another path. */
    public static void checkName(String name) {
        if (PathNames.canChangePath(name)) {
            throw HttpReply.invalid("a name " + PathNames.RULE).refusal();
        }
    }

    private Answer send(Request request, Duration within) throws IOException {
        segments(request.path()).forEach(InstanceClient::checkName);
        // Health and metrics are those of one instance.
        return request.path().startsWith("/v1/") ? inTurn(request, within) : exchange(url, request, within);
    }

    /** Asks each instance at most once. If none serves, the last refusal says more than silence does. */
    private Answer inTurn(Request request, Duration within) throws IOException {
        boolean isRead = request.method().equals("GET");
        var failures = new ArrayList<String>();
        var refusal = Optional.<Answer>empty();
        int first = urls.indexOf(url);
        for (int i = 0; i < urls.size(); i++) {
            var next = urls.get((first + i) % urls.size());
            try {
                var answer = fromSynod(next, exchange(next, request, within));
                url = next;
                if (answer.status() < 500 || !(isRead || reply(answer).isUnserved())) {
                    return answer;
                }
                refusal = Optional.of(answer);
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unanswered) {
                if (!isRead && !(unanswered instanceof NotSentException)) {
                    url = urls.get((first + i + 1) % urls.size()); // for a verb that tries again by itself
                    throw unanswered;
                }
                failures.add(String.valueOf(unanswered.getMessage()));
            }
        }
        return refusal.orElseThrow(() -> new IOException(String.join("; ", failures)));
    }

    /**
     * Checks that Synod itself has answered. Each success of its API has a position, and all else is one of its
     * problems. A proxy may answer 200 or 404 too, without asking Synod.
     */
    private static Answer fromSynod(URI instance, Answer answer) throws IOException {
        boolean isSynods = answer.status() < 300
                ? answer.headers().containsKey("synod-position")
                : reply(answer).problem().isPresent();
        if (!isSynods) {
            boolean mayBeHidden = answer.status() == 404 && instance.getRawPath().contains("/actuator");
            throw new IOException(mayBeHidden
                    ? instance + " answered 404. An application needs synod-spring-boot-starter-dashboard, and must"
                            + " expose the endpoint synoddashboard: the URL ends with /actuator/synoddashboard"
                    : HttpConnection.notSynods(instance, answer.status()));
        }
        return answer;
    }

    private static Stream<String> segments(String target) {
        return Stream.of(target.replaceFirst("\\?.*", "").split("/", -1))
                .skip(1)
                .map(segment -> URLDecoder.decode(segment, StandardCharsets.UTF_8));
    }

    private Answer exchange(URI instance, Request request, Duration within) throws IOException {
        try (var connection = new HttpConnection(instance, trust, TO_CONNECT)) {
            return login.send(ApplicationLogin.pathOf(instance), request, next -> connection.send(next, within));
        } catch (IOException unanswered) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while waiting for " + instance);
            }
            var message = "no answer from " + instance + ": " + why(unanswered);
            throw unanswered instanceof NotConnectedException
                    ? new NotSentException(message)
                    : new IOException(message);
        }
    }

    /** No byte of the request has left this process. */
    private static final class NotSentException extends IOException {

        private static final long serialVersionUID = 1L;

        NotSentException(String message) {
            super(message);
        }
    }

    /**
     * Explains a failure without quoting a reply: a proxy or a wrong port may send back the request, with its token.
     * Only errors from before the request was sent are repeated.
     */
    public static String why(IOException unanswered) {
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

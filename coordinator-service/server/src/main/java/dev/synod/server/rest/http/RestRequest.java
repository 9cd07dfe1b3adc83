package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.server.security.Authenticated;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Caller;
import dev.synod.server.security.Operation;
import dev.synod.service.Requester;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** A request as the checks and the endpoints see it, with what the checks have found. One thread at a time has it. */
public final class RestRequest {

    /**
     * What comes before the body.
     *
     * @param path as it was sent, and so is {@code query}
     * @param segments those of the path, decoded
     * @param host without the port
     */
    public record Head(
            String method,
            String path,
            String query,
            List<String> segments,
            Map<String, List<String>> parameters,
            String host,
            HttpHeaders headers) {}

    /** Where a request comes from. Behind a trusted proxy, the address is the one that the proxy names. */
    public record Client(ClientConnection connection, InetAddress address, Optional<SSLSession> tls) {

        /** Those that the handshake has accepted, the client's own first; none if it has shown none. */
        public List<X509Certificate> certificates() {
            try {
                return tls.isEmpty()
                        ? List.of()
                        : Stream.of(tls.get().getPeerCertificates()).map(X509Certificate.class::cast).toList();
            } catch (SSLPeerUnverifiedException none) {
                return List.of();
            }
        }
    }

    private final Head head;
    private final Client client;
    private byte[] bytes = {};
    private Optional<ApiEndpoint> endpoint = Optional.empty();
    private String page = "none";
    private @Nullable Object body;
    private Optional<Problem> refusal = Optional.empty();
    private Optional<Authenticated> sender = Optional.empty();
    private Optional<Requester> requester = Optional.empty();
    private List<String> names = List.of();
    private Optional<Long> givesUpAt = Optional.empty();
    private Runnable atEnd = () -> {};
    private boolean isCommand;

    public RestRequest(Head head, Client client) {
        this.head = head;
        this.client = client;
    }

    /** One of the many commands in this request. */
    public RestRequest command(Head ofCommand) {
        var command = new RestRequest(ofCommand, client);
        command.isCommand = true;
        command.sender = sender; // for the audit log, if it is refused before its checks
        command.givesUpAt = givesUpAt;
        return command;
    }

    /** Whether it is one of many commands in a request. The others wait for its answer. */
    public boolean isCommand() {
        return isCommand;
    }

    public Head head() {
        return head;
    }

    public Client client() {
        return client;
    }

    public String method() {
        return head.method();
    }

    public boolean isRead() {
        return method().equals("GET") || method().equals("HEAD");
    }

    /** Whether its path is below {@code /v1}, and not that of a page or a probe. */
    public boolean isOfApi() {
        return head.segments().size() > 1 && head.segments().getFirst().equals(EndpointTable.ROOT);
    }

    /** Whether it asks for the OpenAPI document, which is a page that anybody may read. */
    public boolean isOfOpenApi() {
        return head.segments().equals(EndpointTable.DOCUMENT);
    }

    /** The first header of this name. */
    public @Nullable String header(String name) {
        return head.headers().getFirst(name);
    }

    /** The first query parameter of this name. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(head.parameters().get(name)).map(List::getFirst);
    }

    public ClientConnection connection() {
        return client.connection();
    }

    /** Whether this thread may block: an event loop may not. */
    public boolean mayWait() {
        return connection().mayWait();
    }

    public void setBody(byte[] whole) {
        bytes = whole;
    }

    byte[] bytes() {
        return bytes;
    }

    /**
     * The body as the endpoint gets it; empty if there is none. Only the first call reads it.
     *
     * @throws InvalidRequestException if it is not what the endpoint reads
     */
    public Optional<Object> body() {
        if (body == null && endpoint.isPresent()) {
            body = endpoint.get().read(this);
        }
        return Optional.ofNullable(body);
    }

    public Optional<ApiEndpoint> endpoint() {
        return endpoint;
    }

    void setEndpoint(ApiEndpoint found) {
        endpoint = Optional.of(found);
    }

    /** The pattern of the page that has answered it, for the meters. */
    String page() {
        return page;
    }

    void setPage(String pattern) {
        page = pattern;
    }

    /** The value of a variable in the endpoint's path. */
    public Optional<String> variable(String name) {
        return endpoint.map(found -> found.segmentOf(name)).filter(at -> at >= 0).map(head.segments()::get);
    }

    /** Why the port has not read it whole, or why it may wait no longer. */
    public Optional<Problem> refusal() {
        return refusal;
    }

    public void refuse(Problem problem) {
        refusal = Optional.of(problem);
    }

    /** Empty until a check has authenticated it, and at an instance without callers. */
    public Optional<Authenticated> sender() {
        return sender;
    }

    public void setSender(Authenticated known) {
        sender = Optional.of(known);
    }

    public Caller caller() {
        return sender.map(Authenticated::caller).orElse(Caller.ANYBODY);
    }

    /** Empty at an instance without callers, unless the request gives a reason: that must reach the events. */
    Optional<Requester> requester() {
        return requester.or(() -> ApiParameter.REASON
                .in(this)
                .map(reason -> new Requester(caller().name(), Optional.of(reason), (_, _) -> true)));
    }

    public void setRequester(Requester known) {
        requester = Optional.of(known);
    }

    /** For the audit log: what it is about, if that is in the body or in the state, and not in the path. */
    public List<String> names() {
        return names;
    }

    public void setNames(List<String> found) {
        names = found;
    }

    /** Throws unless the caller has the right to each of these names, which the audit log then shows. */
    public void requireEach(Operation operation, List<String> found) {
        names = found;
        found.forEach(name -> Authorization.require(caller(), operation, name));
    }

    /** When its client gives up, by {@link System#nanoTime}. */
    Optional<Long> givesUpAt() {
        return givesUpAt;
    }

    void setGivesUpAt(long nanos) {
        givesUpAt = Optional.of(nanos);
    }

    /** Runs this when the answer is written, or has failed. */
    public void atEnd(Runnable work) {
        var earlier = atEnd;
        atEnd = () -> {
            earlier.run();
            work.run();
        };
    }

    void end() {
        atEnd.run();
    }
}

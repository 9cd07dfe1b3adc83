package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodException;
import dev.synod.client.internal.CapturedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Is a request sent again where that can settle it, with the same key, and never where Synod has said no? */
class RestSynodClientTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private static final String SESSION =
            """
            {"id":"p@7","process":"p","ttl":"10s","metadata":{},"openedPosition":7,"openedAt":"2026-01-01T00:00:00Z",
             "holds":[],"candidacies":[],"whatever":"a newer server says besides"}""";

    /** @param isSynods whether the answer has the header that each answer of Synod to a settled request has */
    private record Reply(int status, String body, boolean isSynods) {

        Reply(int status, String body) {
            this(status, body, true);
        }

        /** Of a proxy, a captive portal or a wrong port. */
        static Reply foreign(int status, String body) {
            return new Reply(status, body, false);
        }
    }

    private final List<String> keys = Collections.synchronizedList(new ArrayList<>());
    private final List<String> contexts = Collections.synchronizedList(new ArrayList<>());
    private final List<String> traces = Collections.synchronizedList(new ArrayList<>());
    private final List<String> targets = Collections.synchronizedList(new ArrayList<>());
    private final ConcurrentLinkedQueue<Reply> script = new ConcurrentLinkedQueue<>();
    private final HttpServer server = started();

    private HttpServer started() {
        try {
            var started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            started.createContext("/", this::answer);
            started.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        keys.add(key == null ? "none" : key);
        var context = exchange.getRequestHeaders().getFirst("Synod-Context");
        contexts.add(context == null ? "none" : context);
        traces.addAll(exchange.getRequestHeaders().getOrDefault("traceparent", List.of()));
        targets.add(exchange.getRequestURI().toString());
        exchange.getRequestBody().readAllBytes();
        var reply = script.poll();
        if (reply == null || reply.status == 0) {
            // As one that dies: the connection ends without an answer.
            exchange.close();
            return;
        }
        var body = reply.body.getBytes(StandardCharsets.UTF_8);
        if (reply.isSynods) {
            exchange.getResponseHeaders().set("Synod-Context", "lamport=9;p@7=3");
            exchange.getResponseHeaders().set("Synod-Position", "9");
        }
        boolean isEmpty = body.length == 0 || reply.status == 204 || reply.status == 304;
        exchange.sendResponseHeaders(reply.status, isEmpty ? -1 : body.length);
        if (!isEmpty) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    @AfterEach
    void end() {
        server.stop(0);
        CausalContextHolder.replace(CausalContext.EMPTY);
    }

    private static Reply problem(ProblemType type) {
        return new Reply(
                type.status(),
                "{\"type\":\"" + type.urn() + "\",\"title\":\"t\",\"status\":" + type.status()
                        + ",\"detail\":\"d\",\"holders\":[]}");
    }

    private RestSettings settings() {
        return RestSettings.of(List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort())));
    }

    private RestSettings twoEndpoints() {
        var address = settings().endpoints().get(0);
        return RestSettings.of(List.of(address, address));
    }

    private RestSynodClient client(Duration patience) {
        return new RestSynodClient(settings().withPatience(patience));
    }

    @Test
    void onlyAReaderThatIsBehindSmallEventsAsksForLargePages() {
        try (var reader = new RestSynodClient(settings())) {
            for (var page : List.of(page(100, 10), page(100, 30_000), page(100, 10), page(99, 10), page(0, 0))) {
                script.add(page);
                reader.events("orders", 0, Duration.ZERO);
            }
        }

        assertThat(targets).map(target -> target.replaceAll(".*limit=", ""))
                .containsExactly("100", "1000", "100", "1000", "100");
    }

    private static Reply page(int events, int characters) {
        var event = "{\"sequence\":1,\"position\":1,\"causes\":[],\"data\":\"" + "x".repeat(characters) + "\"}";
        var all = String.join(",", Collections.nCopies(events, event));
        return new Reply(200, "{\"next\":1,\"events\":[" + all + "]}");
    }

    @Test
    void tellsTheTraceOfARequestThatBelongsToOne() {
        var trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        var current = new ArrayDeque<>(List.of(Optional.<String>empty(), Optional.of(trace)));
        var client = new RestSynodClient(settings().withTrace(current::remove));
        script.addAll(List.of(new Reply(204, ""), new Reply(204, "")));

        client.isCurrent("ledger", 7);
        client.isCurrent("ledger", 7);

        assertThat(traces).containsExactly(trace);
    }

    @Test
    void warnsOnceOfRefusalsThatARetryHides() {
        var full = new Reply(503, problem(ProblemType.OVERLOADED).body().replace("\"d\"", "\"no place to wait\""));
        script.addAll(List.of(full, full, new Reply(201, SESSION)));

        open(Duration.ofSeconds(10));

        assertThat(log.text()).contains("Synod refuses requests").containsOnlyOnce("no place to wait");
    }

    private String open(Duration patience) {
        var request = new OpenSessionRequest(Optional.of("p"), Optional.of("10s"), Optional.empty());
        return client(patience).open(request, "k1").id();
    }

    @Test
    void aLostAnswerAn503AndAnUnknownOutcomeAreAskedAgainWithTheSameKey() {
        script.addAll(List.of(
                problem(ProblemType.UNKNOWN_OUTCOME),
                problem(ProblemType.NO_QUORUM),
                new Reply(0, ""),
                new Reply(201, "[]")));

        assertThat(client(Duration.ofSeconds(20)).publish("topic", List.of(), "k1")).isEmpty();

        assertThat(keys).hasSizeGreaterThanOrEqualTo(4).containsOnly("k1");
    }

    @Test
    void aNoIsNotAskedAgain() {
        script.add(problem(ProblemType.INVALID_REQUEST));

        assertThatThrownBy(() -> open(Duration.ofSeconds(20)))
                .isInstanceOfSatisfying(SynodException.Refused.class, refused -> {
                    assertThat(refused.type()).isEqualTo(ProblemType.INVALID_REQUEST);
                    assertThat(refused.problem().fields()).containsKey("holders");
                    assertThat(refused.followsUnknownOutcome()).isFalse();
                });
        assertThat(keys).hasSize(1);
    }

    @Test
    void aNoToARetrySaysThatTheFirstAttemptGotNoAnswer() {
        script.addAll(List.of(new Reply(0, ""), problem(ProblemType.SESSION_EXPIRED)));

        assertThatThrownBy(() -> client(Duration.ofSeconds(20)).publish("topic", List.of(), "k1"))
                .isInstanceOfSatisfying(
                        SynodException.Refused.class, refused -> assertThat(refused.followsUnknownOutcome()).isTrue());
    }

    /** A proxy's, an application's on the wrong port, a captive portal's: nothing of it is Synod's word. */
    @ParameterizedTest
    @ValueSource(strings = {
        "", "<html>404</html>", "{\"timestamp\":1,\"status\":404,\"error\":\"Not Found\",\"path\":\"/v1\"}",
        "{\"type\":\"about:blank\",\"title\":\"Not Found\"}", "{\"type\":null}", "[]", "null", "ok"
    })
    void anAnswerOfAnotherIsNoneAndIsAskedForAgain(String page) {
        for (int status : List.of(200, 204, 302, 404, 410, 504)) {
            askBehind(status, page);
        }
    }

    @Test
    void noStatusMakesAnAnswerSynods() {
        IntStream.rangeClosed(200, 504).filter(status -> status % 100 < 18).forEach(status -> askBehind(status, "ok"));
    }

    private void askBehind(int status, String page) {
        script.add(Reply.foreign(status, page));
        script.add(new Reply(204, ""));
        keys.clear();

        client(Duration.ofSeconds(20)).release("ledger", "h");

        assertThat(keys).as("requests after status " + status).hasSize(2);
    }

    @Test
    void oneThatKeepsAnsweringInSynodsPlaceIsNamedWithARemedy() {
        for (int i = 0; i < 50; i++) {
            script.add(Reply.foreign(404, "<html>a secret</html>"));
        }

        assertThatThrownBy(() -> client(Duration.ofMillis(100)).release("ledger", "h"))
                .isInstanceOf(SynodException.UnknownOutcome.class)
                .hasMessageContaining("http://127.0.0.1:")
                .hasMessageContaining("answered 404")
                .hasMessageContaining("proxy")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> client(Duration.ofMillis(100)).isCurrent("ledger", 7))
                .isInstanceOf(SynodException.Unavailable.class);
    }

    /** With 400, a node that has TLS answers a plain request. */
    @ParameterizedTest
    @CsvSource({
        "400, 'If this port has TLS, use https://'",
        "413, larger requests",
        "502, reach a node",
        "504, longer than 40 s"
    })
    void theRemedyFitsTheStatusOfAForeignAnswer(int status, String remedy) {
        script.addAll(Collections.nCopies(50, Reply.foreign(status, "")));

        assertThatThrownBy(() -> client(Duration.ofMillis(100)).release("ledger", "h")).hasMessageContaining(remedy);
    }

    @Test
    void aFailureOfTlsIsNamedWithARemedy() throws IOException {
        String handshakeFailure = "\025\003\003\000\002\002\050"; // an alert: RFC 8446, section 6

        assertThat(failureOfTls(handshakeFailure)).contains("handshake_failure").contains("synod.client.ssl-bundle");
        assertThat(failureOfTls("HTTP/1.1 400 \r\n\r\n")).contains("use http://").doesNotContain("ssl-bundle");
    }

    private static String failureOfTls(String answer) throws IOException {
        try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> answerOnce(port, answer)).start();
            var settings = RestSettings.of(List.of(URI.create("https://127.0.0.1:" + port.getLocalPort())));
            var ample = Duration.ofSeconds(30); // on a busy machine, a JVM's first handshake is slow
            var client = new RestSynodClient(new RestSettings(
                    settings.endpoints(), ample, ample, ample, Duration.ZERO, settings.access(), settings.trace()));
            return String.valueOf(catchThrowable(() -> client.isCurrent("ledger", 7)).getMessage());
        }
    }

    private static void answerOnce(ServerSocket port, String answer) {
        try (var socket = port.accept()) {
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
            socket.getInputStream().readAllBytes();
        } catch (IOException gone) {
            // The client has given up.
        }
    }

    /** Synod ends a wait whose token was replaced meanwhile, or whose caller has lost any right. */
    @Test
    void aRefusedWaitIsSentOnceMore() {
        var wait = Duration.ofSeconds(30);
        for (var refusal : List.of(ProblemType.UNAUTHENTICATED, ProblemType.FORBIDDEN)) {
            script.addAll(List.of(problem(refusal), page(1, 1), problem(refusal), problem(refusal)));
            try (var client = client(Duration.ZERO)) {
                assertThat(client.events("orders", 0, wait)).hasSize(1);
                assertThatThrownBy(() -> client.events("orders", 0, wait)).isInstanceOf(SynodException.Refused.class);
            }
        }

        assertThat(targets).hasSize(8);
    }

    /** The callers file of one node may be older than that of the others. */
    @Test
    void aCallerThatOneCoordinatorDoesNotKnowAsksTheOthers() {
        var unknown = problem(ProblemType.UNAUTHENTICATED);
        script.addAll(List.of(unknown, problem(ProblemType.NO_QUORUM), unknown, page(1, 1), unknown, unknown));
        try (var client = new RestSynodClient(twoEndpoints())) {
            assertThat(client.events("orders", 0, Duration.ZERO)).hasSize(1);
            assertThatThrownBy(() -> client.events("orders", 0, Duration.ZERO))
                    .isInstanceOf(SynodException.Refused.class);
        }

        assertThat(targets).hasSize(6);
    }

    @Test
    void aRefusedWaitIsSentOnceMoreToTheSameCoordinatorToo() {
        var unknown = problem(ProblemType.UNAUTHENTICATED);
        script.addAll(List.of(unknown, unknown, page(1, 1)));
        try (var client = new RestSynodClient(twoEndpoints())) {
            assertThat(client.events("orders", 0, Duration.ofSeconds(30))).hasSize(1);
        }
    }

    @Test
    void aSilentCoordinatorDoesNotHideA401NorA401AnOutage() {
        var unknown = problem(ProblemType.UNAUTHENTICATED);
        script.addAll(List.of(unknown, Reply.foreign(502, ""), problem(ProblemType.NO_QUORUM), unknown));
        try (var client = new RestSynodClient(twoEndpoints().withPatience(Duration.ZERO))) {
            assertThatThrownBy(() -> client.release("ledger", "h"))
                    .isInstanceOf(SynodException.UnknownOutcome.class)
                    .hasCauseInstanceOf(SynodException.Refused.class);
            assertThatThrownBy(() -> client.release("ledger", "h")).isInstanceOf(SynodException.Unavailable.class);
        }
    }

    /** The first request may have been granted: nobody may take the second's 401 for a no to both. */
    @Test
    void aCallerThatIsRefusedAfterAnUnknownOutcomeDoesNotKnowItEither() {
        for (var refusal : List.of(ProblemType.UNAUTHENTICATED, ProblemType.FORBIDDEN)) {
            script.clear();
            script.add(Reply.foreign(502, ""));
            for (int i = 0; i < 50; i++) {
                script.add(problem(refusal));
            }

            assertThatThrownBy(() -> client(Duration.ofMillis(200)).release("ledger", "h"))
                    .isInstanceOf(SynodException.UnknownOutcome.class);
        }
    }

    @Test
    void whatMayHaveHappenedIsToldAsUnknownEvenWhereTheLastAnswerWasThatNothingDid() {
        script.add(problem(ProblemType.UNKNOWN_OUTCOME));
        for (int i = 0; i < 50; i++) {
            script.add(problem(ProblemType.NO_QUORUM));
        }

        assertThatThrownBy(() -> open(Duration.ofSeconds(2))).isInstanceOf(SynodException.UnknownOutcome.class);
        assertThat(keys).hasSizeGreaterThan(1);
    }

    @Test
    void whereNothingCanHaveHappenedItIsUnavailable() {
        for (int i = 0; i < 50; i++) {
            script.add(problem(ProblemType.OVERLOADED));
        }

        assertThatThrownBy(() -> open(Duration.ofMillis(300))).isInstanceOf(SynodException.Unavailable.class);
    }

    @Test
    void whatTheThreadKnowsGoesAlongAndIsWhatTheAnswerSaysThen() {
        CausalContextHolder.learn(CausalContext.parse("lamport=4;over@1=2"));
        script.add(new Reply(201, SESSION));

        open(Duration.ZERO);

        assertThat(contexts).containsExactly("lamport=4;over@1=2");
        assertThat(CausalContextHolder.current()).isEqualTo(CausalContext.parse("lamport=9;p@7=3"));
    }

    /** As the server writes it; what it does then is in {@code SynodClientContract}. */
    @Test
    void whereNobodyCanKnowWhatTheThreadHasHeardItIsAskedAgainWithoutThat() {
        CausalContextHolder.learn(CausalContext.parse("lamport=4;q@1=2"));
        var told = "Synod-Context knows of event 2 of q@1, which has published 1.";
        script.add(new Reply(400, problem(ProblemType.INVALID_REQUEST).body.replace("\"d\"", '"' + told + '"')));
        script.add(new Reply(201, SESSION));

        open(Duration.ZERO);

        assertThat(contexts).containsExactly("lamport=4;q@1=2", "none");
        assertThat(CausalContextHolder.current()).isEqualTo(CausalContext.parse("lamport=9;p@7=3"));
    }

    @Test
    void aMoveOfACursorIsNotRetriedThroughAnOutage() {
        assertThatThrownBy(() -> client(Duration.ofSeconds(20)).moveCursor("orders", "ledger", 6))
                .isInstanceOf(SynodException.UnknownOutcome.class);

        assertThat(targets).hasSizeBetween(1, 5);
    }

    /** Any publisher could otherwise stop all readers of its topic. */
    @Test
    void anEventIsReadAlthoughItsNamesCollideInJacksonsTable() {
        var data = IntStream.range(1024, 2048)
                .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "Ab").replace("1", "BA"))
                .collect(Collectors.joining("\":1,\"", "{\"", "\":1}"));
        script.add(new Reply(200, page(1, 1).body().replace("\"x\"", data)));

        var events = client(Duration.ZERO).events("orders", 0, Duration.ZERO);

        assertThat((Map<?, ?>) events.get(0).data()).hasSize(1024);
    }

    /** A proxy that normalizes paths would send the request to another lock. */
    @ParameterizedTest
    @ValueSource(strings = {"tenant-1/../ledger", "tenant-1\\..\\ledger", "..", ".", ""})
    void aNameThatCouldChangeThePathIsNotSent(String name) {
        script.add(new Reply(204, ""));

        assertThatThrownBy(() -> client(Duration.ZERO).release(name, "h"))
                .isInstanceOfSatisfying(SynodException.Refused.class,
                        refused -> assertThat(refused.type()).isEqualTo(ProblemType.INVALID_REQUEST))
                .hasMessageContaining("begin with a letter or digit");

        assertThat(targets).isEmpty();
    }
}

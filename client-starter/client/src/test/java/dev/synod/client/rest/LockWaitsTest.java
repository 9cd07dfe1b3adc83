package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.api.DurationText;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.client.SynodException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a request that waits for a lock leave other requests alone, and does it end in its time? */
@Timeout(30)
class LockWaitsTest {

    private static final String SESSION =
            """
            {"id":"p@7","process":"p","ttl":"10s","metadata":{},"openedPosition":7,"openedAt":"2026-01-01T00:00:00Z",
             "holds":[],"candidacies":[]}""";

    private static final String HELD =
            """
            {"lock":"ledger","hold":"h","session":"p@7","mode":"exclusive","state":"held","fencingToken":9,
             "grantedPosition":9,"grantedAt":"2026-01-01T00:00:00Z","queuePosition":null,"context":null}""";

    private static final String NOT_SERVING =
            """
            {"type":"urn:synod:error:not-serving","title":"Not serving","status":503,"detail":"The disk is full."}""";

    /** In the query or in the body. */
    private static final Pattern WAIT = Pattern.compile("wait(?:=|\":\")(\\w+)");

    /** As many as the circuit breaker looks at. */
    private static final int MANY = 8;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<HttpServer> servers = new ArrayList<>();

    /** Answers short requests. The test answers those that wait. */
    private final class Coordinator {

        private final HttpServer server;
        private final BlockingQueue<HttpExchange> waiting = new LinkedBlockingQueue<>();
        private final BlockingQueue<HttpExchange> ignored = new LinkedBlockingQueue<>();
        private final BlockingQueue<Duration> waits = new LinkedBlockingQueue<>();
        private final AtomicInteger toCut = new AtomicInteger();
        private final AtomicInteger answered = new AtomicInteger();
        private final Set<InetSocketAddress> vanished = ConcurrentHashMap.newKeySet();
        private volatile boolean isFrozen;
        private volatile boolean isServing = true;

        Coordinator() throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", this::receive);
            server.start();
            servers.add(server);
        }

        private void receive(HttpExchange exchange) throws IOException {
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var wait = WAIT.matcher(exchange.getRequestURI() + " " + body);
            if (toCut.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                exchange.close();
            } else if (!isServing) {
                answer(exchange, 503, NOT_SERVING);
            } else if (wait.find()) {
                waits.add(DurationText.parse(wait.group(1)));
                waiting.add(exchange);
            } else if (!isFrozen && !vanished.contains(exchange.getRemoteAddress())) {
                answered.incrementAndGet();
                answer(exchange, SESSION);
            } else {
                ignored.add(exchange);
            }
        }

        URI address() {
            return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        }
    }

    private static void answer(HttpExchange exchange, String json) throws IOException {
        answer(exchange, 200, json);
    }

    private static void answer(HttpExchange exchange, int status, String json) throws IOException {
        var body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Synod-Position", "9");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
        servers.forEach(server -> server.stop(0));
    }

    private static RestSynodClient client(Coordinator... coordinators) {
        return new RestSynodClient(RestSettings.of(Stream.of(coordinators).map(Coordinator::address).toList()));
    }

    private static RestSettings withLongTimeouts(Duration ofKeepAlives, Coordinator... coordinators) {
        var usual = RestSettings.of(Stream.of(coordinators).map(Coordinator::address).toList());
        return new RestSettings(
                usual.endpoints(), usual.connectTimeout(), Duration.ofHours(1), ofKeepAlives,
                usual.patience(), usual.access(), usual.trace());
    }

    private static Hold acquire(RestSynodClient client) {
        Optional<String> none = Optional.empty();
        var request = new HoldRequest(
                Optional.of("p@7"), none, none, none, Optional.empty(), none, Optional.of("1m"), Optional.empty());
        return client.acquire("ledger", "h", request);
    }

    private Future<Hold> acquireInBackground(RestSynodClient client) {
        return threads.submit(() -> acquire(client));
    }

    @Test
    void aFullWindowDelaysOnlyItsKindOfRequestAndThatCountsAsWaiting() throws Exception {
        var only = new Coordinator();
        var client = new RestSynodClient(
                RestSettings.of(List.of(only.address())), () -> new RequestWindow(1, Duration.ofHours(1)));
        var unused = acquireInBackground(client);
        var first = only.waiting.take();
        var second = RequestWindowTest.waiting(() -> acquire(client));

        client.release("till", "h");
        client.keepAlive("p@7");
        client.transferLead("reports", "q");
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> acquire(client)).isInstanceOf(SynodException.Unavailable.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(only.waiting).isEmpty();

        answer(first, HELD);
        answer(only.waiting.take(), HELD);
        assertThat(second.get().fencingToken()).contains(9L);
        assertThat(only.waits.take()).isGreaterThan(only.waits.take());
    }

    @Test
    void aKeepAliveIsSentEvenIfTheLastRequestsGotNoAnswer() throws IOException {
        var only = new Coordinator();
        var client = client(only);
        only.toCut.set(MANY);
        for (int i = 0; i < MANY; i++) {
            assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.class);
        }

        assertThat(client.keepAlive("p@7").id()).isEqualTo("p@7");
    }

    /** A node has started again, and the first request that it gets waits for a minute. */
    @Test
    void aWaitingRequestDoesNotKeepOthersFromACoordinatorThatIsBack() throws Exception {
        var only = new Coordinator();
        var client = client(only);
        only.toCut.set(MANY / 2);
        var unused = acquireInBackground(client);
        only.waiting.take();

        assertThatCode(() -> client.release("till", "h")).doesNotThrowAnyException();
    }

    @Test
    void interruptsAreNoFailuresOfACoordinator() throws Exception {
        var only = new Coordinator();
        var client = new RestSynodClient(RestSettings.of(List.of(only.address())).withPatience(Duration.ofNanos(1)));
        for (int i = 0; i < MANY; i++) {
            var thread = new Thread(new FutureTask<>(() -> acquire(client)));
            thread.start();
            only.waiting.take();
            thread.interrupt();
            thread.join();
        }

        assertThatCode(() -> client.release("till", "h")).doesNotThrowAnyException();
    }

    static Stream<Named<Consumer<RestSynodClient>>> waitsOfAMinute() {
        Optional<String> none = Optional.empty();
        var several = new MultiHoldRequest(none, none, none, Optional.empty(), none, none, Optional.empty());
        var minute = Duration.ofMinutes(1);
        return Stream.of(
                Named.of("one lock", LockWaitsTest::acquire),
                Named.of("several locks", client -> client.acquireAll("h", several.withWait(minute))),
                Named.of("an election", client -> client.election("reports", 1, minute)),
                Named.of("events", client -> client.events("orders", 1, minute)));
    }

    @ParameterizedTest
    @MethodSource("waitsOfAMinute")
    void aRequestThatIsSentAgainWaitsOnlyForTheRestOfItsTime(Consumer<RestSynodClient> request) throws Exception {
        var only = new Coordinator();
        var unused = threads.submit(() -> request.accept(client(only)));

        only.waiting.take().close();

        assertThat(only.waits.take()).isEqualTo(Duration.ofMinutes(1));
        assertThat(only.waits.take()).isBetween(Duration.ofSeconds(30), Duration.ofMinutes(1).minusMillis(50));
    }

    /** Otherwise the process may have the lock for a minute without knowing it. */
    @Test
    void aWaitingRequestFollowsTheKeepAlivesAwayFromAFrozenCoordinator() throws Exception {
        var first = new Coordinator();
        var second = new Coordinator();
        var client = client(first, second);
        var hold = acquireInBackground(client);
        first.waiting.take();
        first.isFrozen = true;

        client.keepAlive("p@7");
        answer(second.waiting.take(), HELD);

        assertThat(hold.get(10, TimeUnit.SECONDS).fencingToken()).contains(9L);
    }

    /** It applies no more decrees, so its waits hear of no change. Other requests may have left it before. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitingRequestLeavesACoordinatorThatNoLongerServes(boolean isPreferred) throws Exception {
        var first = new Coordinator();
        var second = new Coordinator();
        var client = client(first, second);
        var hold = acquireInBackground(client);
        first.waiting.take();
        if (!isPreferred) {
            first.toCut.set(1);
            client.keepAlive("p@7");
        }
        first.isServing = false;

        client.keepAlive("p@7");
        answer(second.waiting.take(), HELD);

        assertThat(hold.get(10, TimeUnit.SECONDS).fencingToken()).contains(9L);
    }

    /** Otherwise all who wait for its lock wait for its timeout too. */
    @Test
    void aReleaseFollowsTheKeepAlivesAwayFromAFrozenCoordinator() throws Exception {
        var first = new Coordinator();
        var client = new RestSynodClient(withLongTimeouts(Duration.ofSeconds(2), first, new Coordinator()));
        first.isFrozen = true;
        var release = threads.submit(() -> client.release("ledger", "h"));
        first.ignored.take();

        client.keepAlive("p@7");

        assertThat(release).succeedsWithin(Duration.ofSeconds(10));
    }

    @Test
    void aWaitingRequestLeavesAFrozenCoordinatorThatTheOtherRequestsHadLeftBefore() throws Exception {
        var first = new Coordinator();
        var second = new Coordinator();
        var client = client(first, second);
        var hold = acquireInBackground(client);
        first.waiting.take();
        first.toCut.set(1);
        client.keepAlive("p@7");
        first.isFrozen = true;

        client.keepAlive("p@7");
        answer(second.waiting.take(), HELD);

        assertThat(hold.get(10, TimeUnit.SECONDS).fencingToken()).contains(9L);
    }

    /** Otherwise a frozen coordinator uses up a short TTL, and nobody notices if the preferred one freezes. */
    @Test
    void aKeepAliveGoesToThePreferredCoordinatorEvenIfRequestsWaitAtAnother() throws Exception {
        var first = new Coordinator();
        var second = new Coordinator();
        var client = client(first, second);
        var unused = acquireInBackground(client);
        first.waiting.take();
        first.toCut.set(1);
        client.keepAlive("p@7");

        client.keepAlive("p@7");

        assertThat(second.answered).hasValue(2);
    }

    /** To move, it would risk its place in the queue. */
    @Test
    void aWaitingRequestStaysIfOnlyAnotherConnectionWasCut() throws Exception {
        var first = new Coordinator();
        var second = new Coordinator();
        var client = client(first, second);
        first.isFrozen = true; // once, long ago
        second.toCut.set(1);
        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.class);
        first.isFrozen = false;
        client.keepAlive("p@7");
        var hold = acquireInBackground(client);
        var waiting = first.waiting.take();
        first.toCut.set(1);

        client.keepAlive("p@7");
        answer(waiting, HELD);

        assertThat(hold.get(10, TimeUnit.SECONDS).fencingToken()).contains(9L);
    }

    @Test
    void aSessionSoonOpensAtAnotherCoordinator() throws IOException {
        var first = new Coordinator();
        var settings = withLongTimeouts(Duration.ofMillis(200), first, new Coordinator());
        first.isFrozen = true;

        var request = new OpenSessionRequest(Optional.of("p"), Optional.empty(), Optional.empty());

        assertThat(new RestSynodClient(settings).open(request, "k").id()).isEqualTo("p@7");
    }

    @Test
    void aFurtherKeepAliveGoesElsewhereAndTheFirstMayStillBeAnswered() throws Exception {
        var first = new Coordinator();
        var client = new RestSynodClient(withLongTimeouts(Duration.ofHours(1), first, new Coordinator()));
        first.isFrozen = true;
        var slow = threads.submit(() -> client.keepAlive("p@7"));
        var unanswered = first.ignored.take();

        client.keepAlive("p@7");
        answer(unanswered, SESSION);

        assertThat(slow.get().id()).isEqualTo("p@7");
    }

    /** A machine behind a load balancer is lost, and closes nothing. */
    @Test
    void afterATimeoutNoOtherOldConnectionIsTried() throws Exception {
        var only = new Coordinator();
        var client = client(only);
        var holds = Stream.generate(() -> acquireInBackground(client)).limit(MANY).toList();
        var burst = new ArrayList<HttpExchange>();
        while (burst.size() < MANY) {
            burst.add(only.waiting.take());
        }
        for (var request : burst) {
            only.vanished.add(request.getRemoteAddress());
            answer(request, HELD);
        }
        assertThat(holds).allSatisfy(hold -> assertThat(hold).succeedsWithin(Duration.ofSeconds(10)));
        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.UnknownOutcome.class);

        assertThat(client.keepAlive("p@7").id()).isEqualTo("p@7");
    }
}

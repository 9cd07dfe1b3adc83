package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.api.ProblemType;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Does a client with one endpoint leave a sick node, if that endpoint stands for several nodes? */
@Timeout(90)
class SickNodeTest {

    private static final String SESSION =
            """
            {"id":"p@7","process":"p","ttl":"10s","metadata":{},"openedPosition":7,"openedAt":"2026-01-01T00:00:00Z",
             "holds":[],"candidacies":[]}""";

    private static final String NO_EVENTS = "{\"next\":1,\"events\":[]}";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<HttpServer> servers = new ArrayList<>();
    private final Node sick = new Node();
    private final Node well = new Node();

    /** Answers short requests, and never closes a connection. The test answers those that wait. */
    private static final class Node {

        private final BlockingQueue<HttpExchange> waiting = new LinkedBlockingQueue<>();
        private final BlockingQueue<HttpExchange> ignored = new LinkedBlockingQueue<>();
        private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
        private volatile Optional<ProblemType> refusal = Optional.empty();
        private volatile boolean hangs;

        void receive(HttpExchange exchange) throws IOException {
            exchange.getRequestBody().readAllBytes();
            connections.add(exchange.getRemoteAddress());
            var type = refusal;
            if (type.isPresent()) {
                answer(exchange, type.get().status(), "{\"type\":\"" + type.get().urn() + "\"}");
            } else if (exchange.getRequestURI().toString().contains("wait=")) {
                waiting.add(exchange);
            } else if (hangs) {
                ignored.add(exchange);
            } else {
                answer(exchange, 200, SESSION);
            }
        }
    }

    private static void answer(HttpExchange exchange, int status, String json) throws IOException {
        var body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Synod-Position", "9");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** As a Service of Kubernetes: a connection stays with its node. New ones go to these, then to the well one. */
    private int serve(InetSocketAddress address, Queue<Node> next) throws IOException {
        Map<InetSocketAddress, Node> nodes = new ConcurrentHashMap<>();
        var server = HttpServer.create(address, 0);
        server.createContext("/", exchange -> nodes.computeIfAbsent(
                        exchange.getRemoteAddress(), first -> next.isEmpty() ? well : next.remove())
                .receive(exchange));
        server.start();
        servers.add(server);
        return server.getAddress().getPort();
    }

    private Queue<Node> sickFor(int connections) {
        return new ConcurrentLinkedQueue<>(Stream.generate(() -> sick).limit(connections).toList());
    }

    private RestSettings oneAddress(int sickConnections) throws IOException {
        int port = serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), sickFor(sickConnections));
        return RestSettings.of(List.of(URI.create("http://127.0.0.1:" + port)));
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
        servers.forEach(server -> server.stop(0));
    }

    private Future<?> poll(RestSynodClient client) {
        return threads.submit(() -> client.events("orders", 1, Duration.ofMinutes(1)));
    }

    private void openConnections(RestSynodClient client, int number) throws Exception {
        var polls = Stream.generate(() -> poll(client)).limit(number).toList();
        var burst = new ArrayList<HttpExchange>();
        while (burst.size() < number) {
            burst.add(sick.waiting.take());
        }
        for (var request : burst) {
            answer(request, 200, NO_EVENTS);
        }
        assertThat(polls).allSatisfy(poll -> assertThat(poll).succeedsWithin(Duration.ofSeconds(30)));
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUORUM", "NOT_SERVING", "NOT_CAUGHT_UP", "UNKNOWN_OUTCOME"})
    void afterOneRefusalNoOldConnectionIsUsed(ProblemType refusal) throws Exception {
        var client = new RestSynodClient(oneAddress(8));
        openConnections(client, 8);
        sick.refusal = Optional.of(refusal);
        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.class);

        assertThat(client.keepAlive("p@7").id()).isEqualTo("p@7");
    }

    /** New connections would add to its load. */
    @Test
    void anOverloadedNodeLosesOnlyTheConnectionThatItRefused() throws Exception {
        var client = new RestSynodClient(oneAddress(2));
        openConnections(client, 2);
        sick.refusal = Optional.of(ProblemType.OVERLOADED);

        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.Unavailable.class);
        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.Unavailable.class);
        assertThat(client.keepAlive("p@7").id()).isEqualTo("p@7");
    }

    @Test
    void aFurtherKeepAliveTakesANewConnectionAndTheClientStaysWithIt() throws Exception {
        var client = new RestSynodClient(oneAddress(8));
        openConnections(client, 8);
        sick.hangs = true;
        var first = threads.submit(() -> client.keepAlive("p@7"));
        sick.ignored.take();

        client.keepAlive("p@7");
        assertThat(first).failsWithin(Duration.ofSeconds(30));
        client.keepAlive("p@7");

        assertThat(well.connections).hasSize(1);
    }

    /** The node is still ready, so the Service sends it new connections too. */
    @Test
    void aSessionOutlastsANodeThatHangsAlthoughNewConnectionsReachItThreeTimes() throws Exception {
        var settings = SessionSettings.of("p", Duration.ofSeconds(6));
        try (var synod = Synod.connect(oneAddress(4), settings.starting(StartPolicy.REQUIRED, Duration.ofMinutes(1)))) {
            var end = new CompletableFuture<State>();
            synod.session().onChange(state -> {
                if (state == State.EXPIRED || (state == State.SAFE && sick.hangs && !well.connections.isEmpty())) {
                    end.complete(state);
                }
            });
            sick.hangs = true;

            assertThat(end.get()).isEqualTo(State.SAFE);
        }
    }

    /** Java reads a file of host names only at its start. Only Linux has more than one address on loopback. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theNextAddressOfANameIsUsed(@TempDir Path folder) throws Exception {
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 nodes.test\n127.0.0.2 nodes.test\n");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithTwoAddresses.class.getName())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    /** The name's first address is the sick node's. */
    static final class WithTwoAddresses {

        private WithTwoAddresses() {}

        public static void main(String[] arguments) throws Exception {
            for (boolean hangs : List.of(false, true)) {
                var test = new SickNodeTest();
                try {
                    test.leaveTheFirstAddress(hangs);
                } finally {
                    test.end();
                }
            }
        }
    }

    private void leaveTheFirstAddress(boolean hangs) throws Exception {
        int port = serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), sickFor(100));
        serve(new InetSocketAddress("127.0.0.2", port), sickFor(0));
        var client = new RestSynodClient(RestSettings.of(List.of(URI.create("http://nodes.test:" + port))));
        var unused = poll(client);
        sick.waiting.take();
        sick.hangs = hangs;
        sick.refusal = hangs ? Optional.empty() : Optional.of(ProblemType.NO_QUORUM);
        assertThatThrownBy(() -> client.keepAlive("p@7")).isInstanceOf(SynodException.class);

        client.keepAlive("p@7");

        if (hangs) {
            assertThat(well.waiting.poll(30, TimeUnit.SECONDS)).as("the request that waited has followed").isNotNull();
        }
    }
}

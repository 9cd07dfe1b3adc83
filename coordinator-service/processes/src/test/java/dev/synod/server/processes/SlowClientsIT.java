package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Thousands of clients that send nothing, half a request or one byte now and then keep nobody else from a node. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class SlowClientsIT {

    private static final int CONNECTIONS = 5_000;
    private static final int ROUNDS = 20;
    private static final Path HOME = Path.of("target", "processes", "slow-clients");
    private static final String BODY = "Host: localhost\r\nContent-Type: application/json\r\nContent-Length: ";

    private final int port = Ports.free();
    private final InstanceProcess node = new InstanceProcess(
            HOME.resolve("node.log"),
            port,
            List.of("-Xmx256m"),
            List.of("--server.port=" + port, "--synod.node.data-dir=" + HOME.resolve("data")));

    /** What a client sends before it falls silent. */
    enum Half {
        LINE("GET /v1/lo"),
        HEADER("GET /v1/locks HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(10_000)),
        BODY_OF_A_LOCK("PUT /v1/locks/a/holds/b HTTP/1.1\r\n" + BODY + "100\r\n\r\n{"),
        BODY_OF_A_RENEWAL("POST /v1/locks/kept/holds/a/renew HTTP/1.1\r\n" + BODY + "2\r\n\r\n{"),
        BODY_OF_AN_OPERATOR("POST /v1/cluster/members HTTP/1.1\r\n" + BODY + "100\r\n\r\n{"),
        LARGE_BODY("POST /v1/topics/t/events HTTP/1.1\r\n" + BODY + "1000000\r\n\r\n{" + " ".repeat(5_000));

        private final String text;

        Half(String text) {
            this.text = text;
        }

        private byte[] bytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
    }

    @BeforeAll
    void start() {
        ClusterOfProcesses.emptied(HOME);
        node.start().awaitReady(ClusterOfProcesses.START);
    }

    @AfterAll
    void end() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void keepNobodyFromRenewingLockingAndOperating(Half half) throws Exception {
        var sockets = new ArrayList<Socket>();
        var longest = new ConcurrentLinkedQueue<Duration>();
        var attacked = new AtomicBoolean();
        try (var connected = new LeanClient(port);
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            call(connected, "PUT", "/v1/locks/kept/holds/a", "{\"ttl\":\"1m\"}");
            var others = clients.submit(() -> {
                for (int i = 0; i < ROUNDS || !attacked.get(); i++) {
                    long began = System.nanoTime();
                    call(connected, "POST", "/v1/locks/kept/holds/a/renew", "");
                    try (var another = new LeanClient(port)) {
                        var lock = "/v1/locks/" + half + i + "/holds/a";
                        call(another, "PUT", lock, "{\"ttl\":\"1m\"}");
                        call(another, "DELETE", lock, "");
                        call(another, "GET", "/v1/cluster", "");
                        call(another, "GET", "/actuator/health/liveness", "");
                    }
                    longest.add(Duration.ofNanos(System.nanoTime() - began));
                }
                return true;
            });
            for (int i = 0; i < CONNECTIONS; i++) {
                sockets.add(connect(i % 2 == 0 ? half.bytes() : new byte[0]));
            }
            attacked.set(true);
            others.get();
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
        System.out.println(half + ": five requests took at most " + longest.stream().sorted().toList().getLast());
        assertThat(node.isAlive()).isTrue();
        assertThat(longest).allSatisfy(time -> assertThat(time).isLessThan(Duration.ofSeconds(15)));
    }

    @Test
    void areToldWhenTheirBodyTakesTooLong() {
        var half = "POST /v1/topics/t/events HTTP/1.1\r\n" + BODY + "5000\r\n\r\n{" + " ".repeat(3_000);
        var answers = new ArrayList<String>();
        // The clients of the test before may keep their places for a moment.
        Await.until("a place for a large body", Duration.ofSeconds(20), () -> {
            answers.add(answer(half));
            return !answers.getLast().startsWith("HTTP/1.1 503");
        });

        assertThat(answers.getLast()).startsWith("HTTP/1.1 408").contains("did not arrive in time");
    }

    private String answer(String request) {
        try (var socket = connect(request.getBytes(StandardCharsets.US_ASCII))) {
            socket.setSoTimeout(60_000);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            return broken.toString();
        }
    }

    /** An idle connection may be closed at any time, so a client tries again on a new one. */
    private static void call(LeanClient client, String method, String path, String body) throws IOException {
        LeanClient.Answer answer;
        try {
            answer = client.call(method, path, body);
        } catch (IOException closed) {
            answer = client.call(method, path, body);
        }
        assertThat(answer.status()).as(method + " " + path + ": " + answer.body()).isIn(200, 204);
    }

    private Socket connect(byte[] half) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 5_000);
            socket.getOutputStream().write(half);
        } catch (IOException refused) {
            // A node may defend itself so.
            return socket;
        }
        return socket;
    }
}

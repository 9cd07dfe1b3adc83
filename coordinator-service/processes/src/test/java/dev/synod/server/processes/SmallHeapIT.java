package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What anybody may send, at a node with as much heap as the smallest voters have. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("long")
class SmallHeapIT {

    private static final int CLIENTS = Integer.getInteger("synod.test.attackers", 1_000);
    private static final String HEAP = "-Xmx" + System.getProperty("synod.test.small-heap", "64m");
    private static final Path HOME = Path.of("target", "processes", "small-heap");
    private static final String HEALTH = "/actuator/health/liveness";

    private final int port = Ports.free();
    private final InstanceProcess node = new InstanceProcess(
            HOME.resolve("node.log"),
            port,
            List.of(HEAP),
            List.of("--server.port=" + port, "--synod.node.data-dir=" + HOME.resolve("data")));

    @BeforeAll
    void start() {
        ClusterOfProcesses.emptied(HOME);
        node.start().awaitReady(ClusterOfProcesses.START);
    }

    @AfterAll
    void end() {
        node.close();
    }

    /** If the state does not fit, the JVM ends at once, and this line is the last that can name the remedy. */
    @Test
    void itsLogSaysHowLargeAStateFitsBeforeItReadsOne() throws IOException {
        assertThat(Files.readString(HOME.resolve("node.log")))
                .containsSubsequence("has heap for a replicated state of", "give it 256 MB", " api=");
    }

    @ParameterizedTest(name = "{0} bytes of a header")
    @ValueSource(ints = {0, 60 << 10})
    void halfRequestsNeitherEndItNorKeepItFromServingOthers(int bytes) throws IOException {
        var half = bytes == 0 ? "GET /v1/lo" : "GET /v1/locks HTTP/1.1\r\nHost: x\r\nX: " + "x".repeat(bytes);
        var sockets = new ArrayList<Socket>();
        // It connects afterwards: if connections run short, idle ones are closed, and HTTP clients connect again.
        try (var client = new LeanClient(port)) {
            for (int i = 0; i < CLIENTS; i++) {
                sockets.add(begin(half.getBytes(StandardCharsets.US_ASCII)));
            }

            assertThat(node.isAlive()).isTrue();
            assertThat(client.call("GET", HEALTH, "").status()).isEqualTo(200);
            assertThat(client.call("PUT", "/v1/locks/a/holds/b", "{\"ttl\":\"10m\"}").status())
                    .isEqualTo(200);
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void largeBodiesFromManyClientsAreReadAFewAtATime() throws Exception {
        // A megabyte of small objects takes thirty times as much when it has been read.
        var data = "{\"a\":0},".repeat(130_000);
        var event = "{\"session\":\"none@1\",\"type\":\"a\",\"data\":[" + data + "0]}";
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var answers = clients.invokeAll(Collections.nCopies(100, () -> {
                try (var one = new LeanClient(port)) {
                    return one.call("POST", "/v1/topics/t/events", event).status();
                }
            }));

            for (var answer : answers) {
                assertThat(answer.get()).as("too large for one event, or overloaded").isIn(413, 503);
            }
        }
        assertThat(node.isReady()).isTrue();
    }

    private Socket begin(byte[] half) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
            socket.getOutputStream().write(half);
        } catch (IOException refused) {
            // A node may defend itself so.
            return socket;
        }
        return socket;
    }
}

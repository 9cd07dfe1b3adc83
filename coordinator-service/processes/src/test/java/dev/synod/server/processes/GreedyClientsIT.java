package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests whose answers or remains take far more memory than they do cannot end a node. */
@Tag("long")
@Timeout(180)
class GreedyClientsIT {

    private static final Path HOME = Path.of("target", "processes", "greedy-clients");
    private static final String DATA = "x".repeat(250_000);
    private static final int WITH_CAUSES = 540;

    /** A character that takes four bytes. */
    private static final String WIDE = "\uD83D\uDE00";

    /** Treats those that read nothing like readers that take just enough to stay. */
    private static final String PATIENT = "-Dsynod.http.connection-timeout=10m";

    private final int port = Ports.free();
    private InstanceProcess node = withOption("-Xmx256m");
    private final LeanClient client = new LeanClient(port);
    private final List<Socket> readers = new ArrayList<>();

    private InstanceProcess withOption(String option) {
        return new InstanceProcess(
                HOME.resolve("node.log"),
                port,
                List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", option),
                List.of("--server.port=" + port, "--synod.node.data-dir=" + HOME.resolve("data")));
    }

    private void restartWith(String option) {
        node.close();
        node = withOption(option);
        start();
    }

    @BeforeEach
    void start() {
        ClusterOfProcesses.emptied(HOME);
        node.start().awaitReady(ClusterOfProcesses.START);
    }

    @AfterEach
    void end() throws IOException {
        for (var reader : readers) {
            reader.close();
        }
        client.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "events?format=cloudevents"})
    void manyThatReadNothingShareTheEvents(String path) throws IOException {
        publish(60);

        for (int reader = 0; reader < 100; reader++) {
            beginToRead("/v1/topics/big/" + path);
        }

        assertThat(client.call("GET", "/v1/topics/big/events", "").body()).hasSizeGreaterThan(60 * DATA.length());
    }

    /** Each reader gets other events, which the topic deletes soon after. Together they are 300 MB. */
    @Test
    void thoseThatReadNothingDoNotKeepDeletedEvents() throws IOException {
        for (int round = 0; round < 20; round++) {
            publish(60);
            beginToRead("/v1/topics/big/events?after=" + 60 * round);
        }

        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void manyThatReadNothingShareTheCauses() throws IOException {
        publishCauses();

        for (int reader = 0; reader < 40; reader++) {
            beginToRead("/v1/topics/big/events?limit=1000");
        }

        assertThat(node.isAlive()).isTrue();
    }

    /** As with large data. Each round has one event more than {@link #WITH_CAUSES}: their cause. */
    @ParameterizedTest
    @ValueSource(strings = {"json", "cloudevents"})
    void thoseThatReadNothingDoNotKeepDeletedCauses(String format) throws IOException {
        restartWith(PATIENT);
        for (int round = 0; round < 20; round++) {
            publishCauses();
            beginToRead("/v1/topics/big/events?limit=1000&format=" + format + "&after=" + (WITH_CAUSES + 1) * round);
        }

        assertThat(node.isAlive()).isTrue();
    }

    /** Each stream begins with the events of other sessions, of about 1 MB. */
    @Test
    void streamsOfTheClusterDoNotKeepTheirFirstEvents() throws IOException {
        restartWith("-Xmx128m");
        var wide = WIDE.repeat(250);
        var metadata = IntStream.range(0, 16)
                .mapToObj(pair -> "\"" + pair + wide + "\":\"" + wide + "\"")
                .collect(Collectors.joining(","));
        for (int round = 0; round < 150; round++) {
            for (int session = 0; session < 30; session++) {
                var id = open("{\"process\":\"p\",\"metadata\":{" + metadata + "}}");
                assertThat(client.call("DELETE", "/v1/sessions/" + id, "").status()).isEqualTo(204);
            }
            var stream = beginToRead("/v1/cluster/stream");
            Thread.startVirtualThread(() -> readAll(stream));
        }

        assertThat(node.isAlive()).isTrue();
    }

    /** The polls of another topic keep the time limits of the answered ones from being the next that are due. */
    @Test
    void answeredLongPollsDoNotKeepTheirEvents() throws IOException {
        for (int idle = 0; idle < 200; idle++) {
            ask("/v1/topics/idle/events?wait=60s");
            client.call("GET", "/v1/locks/any", ""); // one by one, since a cold node refuses some of a burst
        }

        for (int round = 0; round < 400; round++) {
            try (var poll = ask("/v1/topics/big/events?wait=60s&after=" + 4 * round)) {
                publish(4);
                assertThat(poll.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
                poll.getInputStream().skipNBytes(4L * DATA.length());
            }
        }

        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void streamsThatHaveReadAllDoNotKeepTheirFirstEvents() throws IOException {
        for (int round = 0; round < 20; round++) {
            publish(60);
            var stream = beginToRead("/v1/topics/big/stream?after=" + 60 * round);
            Thread.startVirtualThread(() -> readAll(stream));
        }

        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void manyThatReadNothingShareALargeElection() throws Exception {
        var value = "v".repeat(1_000);
        putAll(6_000, "/v1/elections/big/candidates/", "{\"ttl\":\"10m\",\"value\":\"" + value + "\"}");

        for (int reader = 0; reader < 60; reader++) {
            beginToRead("/v1/elections/big/stream");
        }

        assertThat(client.call("DELETE", "/v1/elections/big/candidates/c0", "").status()).isEqualTo(204);
        assertThat(client.call("GET", "/v1/elections/big", "").body()).doesNotContain("\"c0\"").contains("\"c5999\"");
    }

    /** Each reader keeps values that the candidates have replaced since: 12 MB. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thoseThatReadNothingDoNotKeepOldCandidates(boolean transfers) throws Exception {
        restartWith(PATIENT);
        var candidate = "{\"ttl\":\"10m\",\"value\":\"" + WIDE.repeat(1_024) + "\"}";
        for (int round = 0; round < 22; round++) {
            putAll(3_000, "/v1/elections/big/candidates/", candidate);
            begun(transfers ? ask("POST", "/v1/elections/big/transfer", "{\"to\":\"c1\"}") : ask("/v1/elections/big"));
        }

        assertThat(node.isAlive()).isTrue();
    }

    /** With all holders of 64 locks, one answer could have 17 MB. */
    @Test
    void aRefusedHoldOfSeveralLocksNamesFewHolders() throws Exception {
        var locks = """
                {"ttl":"10m","locks":[{"lock":"a","mode":"%1$s"},{"lock":"b","mode":"%1$s"}]}""";
        putAll(100, "/v1/holds/", locks.formatted("shared"));

        var refusal = client.call("PUT", "/v1/holds/mine", locks.formatted("exclusive"));

        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.body().split("\"hold\":", -1)).hasSize(100 + 1);
    }

    /** Each reader gets a copy of its own from the database. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyThatReadNothingTakeTurnsAtTheArchive(boolean hasCauses) throws IOException {
        restartWith("-Dsynod.archive.url=h2");
        for (int round = 0; round < 4; round++) {
            if (hasCauses) {
                publishCauses();
            } else {
                publish(32);
            }
        }
        var page = "/v1/topics/big/events?after=0&limit=1000";
        for (int warming = 0; warming < 20; warming++) {
            assertThat(client.call("GET", page, "").status()).isEqualTo(200);
        }

        for (int reader = 0; reader < 150; reader++) {
            ask(page);
        }

        for (var reader : readers) {
            assertThat(reader.getInputStream().readNBytes(12)).asString().isIn("HTTP/1.1 200", "HTTP/1.1 503");
        }
    }

    /** Each answer names 50,000 sessions with long names. */
    @Test
    void manyThatAskWhoWaitsTakeTurns() throws Exception {
        var process = "p".repeat(200);
        putAll(1_600, "/v1/locks/big/holds/", "{\"ttl\":\"10m\",\"queue\":true,\"process\":\"" + process + "\"}");

        for (int reader = 0; reader < 100; reader++) {
            ask("/v1/cluster/waits");
        }

        for (var reader : readers) {
            assertThat(reader.getInputStream().readNBytes(12)).asString().isIn("HTTP/1.1 200", "HTTP/1.1 503");
        }
        assertThat(client.call("GET", "/v1/cluster/waits", "").status()).as("a slow one leaves").isEqualTo(200);
    }

    @Test
    void aSecondSnapshotIsRefusedUntilTheFirstIsRead() throws IOException {
        publish(60);
        var first = beginToRead("/v1/cluster/snapshot");

        var second = client.call("GET", "/v1/cluster/snapshot", "");
        assertThat(second.status()).isEqualTo(503);
        assertThat(second.body()).contains("only 1 at once");

        first.getInputStream().skipNBytes(60L * DATA.length());
        beginToRead("/v1/cluster/snapshot");
    }

    /** Puts so many things below a path, named c0, c1 and so on. */
    private void putAll(int count, String path, String body) throws Exception {
        var parts = IntStream.range(0, 16).<Callable<Boolean>>mapToObj(part -> () -> {
            try (var own = new LeanClient(port)) {
                for (int number = part; number < count; number += 16) {
                    var answer = own.call("PUT", path + "c" + number, body);
                    assertThat(answer.status()).as(answer.body()).isIn(200, 202);
                }
            }
            return true;
        });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var part : threads.invokeAll(parts.toList())) {
                part.get();
            }
        }
    }

    @Test
    void theFieldNamesOfRequestsAreForgotten() throws IOException {
        for (int request = 0; request < 200; request++) {
            var names = IntStream.range(20 * request, 20 * request + 20)
                    .mapToObj(number -> "\"" + number + "n".repeat(49_000) + "\":1")
                    .collect(Collectors.joining(","));

            assertThat(client.call("POST", "/v1/stamps/compare", "{\"a\":{\"vector\":{" + names + "}}}").status())
                    .isEqualTo(400);
        }
    }

    private void publish(int events) throws IOException {
        var session = open("{\"process\":\"writer\",\"ttl\":\"5m\"}");
        var event = "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":\"" + DATA + "\"}";
        publish(events, 4, event);
    }

    /** Nearly fills the topic with events that have no data, but 100 causes with long ids. */
    private void publishCauses() throws IOException {
        var session = open("{\"process\":\"" + "p".repeat(185) + "\",\"ttl\":\"5m\"}");
        var event = "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":1";
        var cause = '"' + create("/v1/topics/big/events", event + "}") + '"';
        publish(WITH_CAUSES, 10, event + ",\"causes\":" + Collections.nCopies(100, cause) + "}");
    }

    private void publish(int events, int atOnce, String event) throws IOException {
        for (int published = 0; published < events; published += atOnce) {
            create("/v1/topics/big/events", Collections.nCopies(atOnce, event).toString());
        }
    }

    private String open(String session) throws IOException {
        return create("/v1/sessions", session);
    }

    /** Returns the first id in the answer. */
    private String create(String path, String body) throws IOException {
        var answer = client.call("POST", path, body);
        while (answer.body().contains("not archived yet") && !Thread.currentThread().isInterrupted()) {
            answer = client.call("POST", path, body);
        }
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        return answer.body().split("\"id\":\"|\",", 3)[1];
    }

    /** Reads only the status of the answer. */
    private Socket beginToRead(String path) throws IOException {
        return begun(ask(path));
    }

    private Socket begun(Socket socket) throws IOException {
        var in = socket.getInputStream();
        var status = new String(in.readNBytes(12), StandardCharsets.US_ASCII);
        if (!status.equals("HTTP/1.1 200")) {
            fail("reader " + readers.size() + " got " + status
                    + new String(in.readNBytes(in.available()), StandardCharsets.UTF_8));
        }
        return socket;
    }

    private Socket ask(String path) throws IOException {
        return ask("GET", path, "");
    }

    private Socket ask(String method, String path, String json) throws IOException {
        var socket = new Socket();
        readers.add(socket);
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout((int) Duration.ofSeconds(30).toMillis());
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        var request = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n"
                + (json.isEmpty() ? "" : "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n")
                + "\r\n" + json;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void readAll(Socket stream) {
        try {
            stream.getInputStream().skipNBytes(Long.MAX_VALUE);
        } catch (IOException closed) {
            // The test is over.
        }
    }
}

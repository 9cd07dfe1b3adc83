package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Is the instance that the build has put together the same as the one that is put together at the start? */
@Timeout(120)
@Tag("long")
class AotContextIT {

    private static final String DRAWN = "starts with the context that the build prepared";

    /** Has no effect, and might have had one for all that the build knows. */
    private static final String UNFORESEEN = "--server.shutdown=graceful";

    /** Its token is shop-secret. */
    private static final String CALLERS = """
            callers:
              - name: shop
                token: sha256:3c655a3878fd8e4145a5facca30188ce74792ddff5d57aaf2203bbe74a940cb5
                rights: ["locks:*:shop*"]
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void answersAsTheOneThatIsPutTogetherAtTheStart(boolean isSidecar) throws IOException, InterruptedException {
        var drawn = answers("drawn", isSidecar, true);
        var assembled = answers("assembled", isSidecar, false, UNFORESEEN);

        assertThat(drawn).isEqualTo(assembled);
    }

    @Test
    void refusesAsTheOneThatIsPutTogetherAtTheStart() throws IOException, InterruptedException {
        var callers = Files.writeString(directory.resolve("callers.yaml"), CALLERS);
        var drawn = refusals("drawn", List.of("--synod.security.callers=" + callers));
        var assembled = refusals("assembled", List.of("--synod.security.callers=" + callers, UNFORESEEN));

        assertThat(drawn).isEqualTo(assembled);
        assertThat(drawn.stream().map(answer -> answer.split(" ", 2)[0]))
                .containsExactly(
                        "401", "401", "401", "401", "200", "404", "200", // without a token
                        "401", "401", "401", "401", "401", "404", "200", // with an unknown one
                        "200", "403", "403", "403", "200", "404", "200");
    }

    /** The status and the headers' names for each token and request. */
    private List<String> refusals(String name, List<String> more) throws IOException, InterruptedException {
        int port = Ports.free();
        int operations = Ports.free();
        var settings = new ArrayList<>(settings(name, port));
        settings.add("--management.server.port=" + operations);
        settings.addAll(more);
        var answers = new ArrayList<String>();
        try (var instance = new InstanceProcess(directory.resolve(name + ".log"), port, settings).start();
                var client = HttpClient.newHttpClient()) {
            Await.until("ready", ClusterOfProcesses.START, () -> instance.isAlive() && isOpen(operations));
            // Only the body names this lock.
            var body = BodyPublishers.ofString("{\"ttl\":\"1m\",\"locks\":[{\"lock\":\"bank\"}]}");
            for (var token : List.of("", "guessed", "shop-secret")) {
                for (var request : List.of(
                        to(port + "/v1/locks/shop"),
                        to(port + "/v1/locks/bank"),
                        to(port + "/v1/cluster"),
                        to(port + "/v1/holds/a").header("Content-Type", "application/json").PUT(body),
                        to(port + "/v1/openapi.json"),
                        to(operations + "/v1/cluster"),
                        to(operations + "/actuator/health/liveness"))) {
                    if (!token.isEmpty()) {
                        request.header("Authorization", "Bearer " + token);
                    }
                    var answer = client.send(request.build(), BodyHandlers.discarding());
                    answers.add(answer.statusCode() + " " + answer.headers().map().keySet());
                }
            }
            assertThat(instance.output().contains(DRAWN)).as(instance.output()).isNotEqualTo(more.contains(UNFORESEEN));
        }
        return answers;
    }

    private List<String> settings(String name, int port) {
        return List.of(
                "--server.port=" + port,
                "--synod.node.data-dir=" + directory.resolve(name),
                "--logging.level.dev.synod.server.wiring.AotContext=debug");
    }

    /** What it answers at its doors, of which a sidecar has two: statuses, kinds of content, and its meters' names. */
    private List<Object> answers(String name, boolean isSidecar, boolean isDrawn, String... more)
            throws IOException, InterruptedException {
        int port = Ports.free();
        int operations = isSidecar ? Ports.free() : port;
        var settings = new ArrayList<>(settings(name, port));
        if (isSidecar) {
            settings.add("--management.server.port=" + operations);
        }
        settings.addAll(List.of(more));
        var answers = new ArrayList<>();
        try (var instance = new InstanceProcess(directory.resolve(name + ".log"), port, settings).start();
                var client = HttpClient.newHttpClient()) {
            // The API's port opens before that of a sidecar's health.
            Await.until("ready", ClusterOfProcesses.START, () -> instance.isAlive()
                    && instance.tryPut("/v1/locks/ledger/holds/a", "{\"ttl\":\"10m\"}").status() == 200
                    && isOpen(operations));
            answers.add(instance.put("/v1/locks/ledger/holds/a", "{\"ttl\":\"no time\"}").problem());
            answers.add(instance.put("/v1/locks/ledger/holds/b", "{").problem());
            var requests = List.of(
                    port + "/v1/cluster",
                    port + "/v1/topics/synod.locks/events",
                    port + "/v1/nothing",
                    port + "/v1/openapi.json",
                    port + "/docs",
                    port + "/actuator/health",
                    operations + "/actuator/health/readiness",
                    operations + "/actuator/info",
                    operations + "/actuator/env",
                    operations + "/v1/cluster");
            for (var request : requests) {
                var answer = client.send(to(request).build(), BodyHandlers.ofString());
                answers.add(request.substring(request.indexOf('/')) + " " + answer.statusCode() + " "
                        + answer.headers().firstValue("Content-Type").orElse("nothing"));
            }
            var scrape = to(operations + "/actuator/prometheus").build();
            answers.add(meters(client.send(scrape, BodyHandlers.ofString()).body()));
            assertThat(instance.output().contains(DRAWN)).as(instance.output()).isEqualTo(isDrawn);
        }
        return answers;
    }

    private static boolean isOpen(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private static HttpRequest.Builder to(String portAndPath) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + portAndPath));
    }

    private static Set<String> meters(String scraped) {
        var names = new TreeSet<String>();
        scraped.lines()
                .filter(line -> line.startsWith("# TYPE ") && !line.contains("jvm_gc_pause")) // there after the first
                .forEach(names::add);
        assertThat(names).hasSizeGreaterThan(50);
        return names;
    }
}

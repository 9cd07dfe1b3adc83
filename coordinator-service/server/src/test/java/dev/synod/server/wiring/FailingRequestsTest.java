package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.server.SynodServer;
import dev.synod.testreport.Jvm;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/** What a real process does with odd requests for its health, and with many requests that meet a defect. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class FailingRequestsTest {

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int apiPort = Ports.free();
    private final int healthPort = Ports.free();
    private Path output;
    private Process server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        output = directory.resolve("output");
        server = Jvm.with("-XX:TieredStopAtLevel=1").running(
                        SynodServer.class,
                        "server",
                        "--server.port=" + apiPort,
                        "--management.server.port=" + healthPort,
                        "--management.server.address=127.0.0.1",
                        "--management.endpoints.web.exposure.include=health,loggers",
                        "--management.endpoint.loggers.access=unrestricted",
                        "--logging.level.org.springframework=warn", // as in production; logback-test.xml has off
                        "--spring.main.sources=" + Defect.class.getName(),
                        "--synod.node.data-dir=" + directory.resolve("data"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        await().atMost(Duration.ofMinutes(3))
                .failFast(() -> !server.isAlive())
                .ignoreException(ConnectException.class)
                .until(() -> status(healthPort, "/actuator/health/readiness", "Accept", "*/*") == 200);
    }

    @AfterAll
    void end() {
        server.destroyForcibly().onExit().join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16", "ISO-2022-CN"})
    void aCharsetInWhichThereIsNoJsonIsNotAcceptable(String charset) throws Exception {
        assertThat(status(healthPort, "/actuator/health", "Accept", "application/json;charset=" + charset))
                .isEqualTo(406);
    }

    @Test
    void aContentTypeWithAWildcardCountsAsNone() throws Exception {
        assertThat(status(healthPort, "/actuator/health", "Content-Type", "*/*")).isEqualTo(200);
        assertThat(status(healthPort, "/nothing", "Content-Type", "*/*")).isEqualTo(404);
    }

    /** WebFlux knows the controllers of the API too, and would call them without the checks. */
    @ParameterizedTest
    @ValueSource(strings = {"/v1/cluster", "/%761/cluster", "//v1/cluster", "/v1%3Ba/cluster"})
    void webFluxServesNoEndpointOfTheApi(String path) throws Exception {
        assertThat(status(healthPort, path, "Accept", "*/*")).isEqualTo(404);
        // Only a check refuses this header.
        assertThat(status(apiPort, path, "Synod-Timeout", "soon")).isIn(400, 404);
    }

    @Test
    void anEndpointOfActuatorGetsItsBody() throws Exception {
        var logger = URI.create("http://127.0.0.1:" + healthPort + "/actuator/loggers/some.logger");
        var change = HttpRequest.newBuilder(logger)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"configuredLevel\":\"TRACE\"}"));

        assertThat(client.send(change.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(204);

        assertThat(client.send(HttpRequest.newBuilder(logger).build(), BodyHandlers.ofString()).body())
                .contains("TRACE");
    }

    /** Spring looks for a welcome page on each unknown path, and would warn each time. */
    @Test
    void aMalformedAcceptOnAnUnknownPathIsNotLogged() throws Exception {
        assertThat(status(apiPort, "/nothing", "Accept", "x")).isEqualTo(404);
        assertThat(status(healthPort, "/nothing", "Accept", "x")).isEqualTo(404);

        assertThat(Files.readAllLines(output)).noneMatch(line -> line.contains("Accept"));
    }

    @Test
    void onlyAFewOfManyDefectsAreLogged() throws Exception {
        for (int i = 0; i < 50; i++) {
            assertThat(status(apiPort, "/defect", "Accept", "*/*")).isEqualTo(500);
        }

        // A new minute may begin meanwhile.
        assertThat(Files.readAllLines(output))
                .anyMatch(line -> line.contains("the rest of that minute is not logged"))
                .filteredOn(line -> line.contains("500 Server Error"))
                .hasSizeBetween(10, 20);
    }

    private int status(int port, String path, String header, String value) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(30))
                .header(header, value);
        return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    /** Only this test's server has it. */
    @Controller
    static class Defect {

        @GetMapping("/defect")
        void fail() {
            throw new IllegalStateException("on purpose");
        }
    }
}

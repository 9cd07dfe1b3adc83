package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Does each panel and each alert show something in a real Prometheus that scrapes a live cluster? */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(240)
class PrometheusIT {

    private static final Duration SCRAPED = Duration.ofSeconds(40);

    /** Between a meter and a limit in an alert. Without it, the expression has a value in a healthy cluster too. */
    private static final String LIMIT = " *(==|>=?|<=?) *[0-9][0-9. *]*";

    private final ClusterOfProcesses cluster;
    private final InstanceProcess node;
    private final Path directory;
    private final int port = Ports.free();
    private final HttpClient client = HttpClient.newHttpClient();
    private Optional<Process> prometheus = Optional.empty();
    private int rounds;

    PrometheusIT() throws IOException, InterruptedException {
        var keys = ClusterOfProcesses.emptied(Path.of("target", "processes", "prometheus-keys"));
        cluster = new ClusterOfProcesses("prometheus", 3, OperatingIT.withAllMeters(keys));
        directory = cluster.directory().toAbsolutePath();
        node = cluster.node(1);
    }

    @BeforeAll
    void scrape() throws IOException {
        var targets = cluster.nodes().stream()
                .map(instance -> "'127.0.0.1:" + instance.port() + "'")
                .collect(Collectors.joining(", ", "[", "]"));
        var configuration = Files.createDirectories(directory).resolve("prometheus.yml");
        Files.writeString(configuration, """
                global: {scrape_interval: 500ms, evaluation_interval: 500ms}
                rule_files: ['%s']
                scrape_configs:
                  - job_name: synod
                    metrics_path: /actuator/prometheus
                    static_configs: [{targets: %s}]
                """.formatted(OperatingIT.ALERTS.toRealPath(), targets));
        var command = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + directory.resolve("metrics"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile());
        try {
            prometheus = Optional.of(command.start());
        } catch (IOException noPrometheus) {
            Assumptions.abort("no prometheus on the PATH");
        }
        cluster.start();
        Await.until("Prometheus is ready, see " + directory, SCRAPED, this::isReady);
        OperatingIT.leaveAnEventUnread(node);
        OperatingIT.runAJob(node);
        // One request fails, after 5 s: no cluster has come so far.
        assertThat(node.getLocally("/v1/locks/till", (1L << 53) - 1).status()).isEqualTo(504);
    }

    private boolean isReady() {
        try {
            return get("/-/ready").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    @AfterAll
    void end() {
        prometheus.ifPresent(Process::destroyForcibly);
        cluster.close();
    }

    /** What applications do: hold locks, wait for them and lose them, lead, and come back with an old token. */
    private void work() {
        var name = "round-" + ++rounds;
        assertThat(node.put("/v1/locks/till/holds/" + name, "{\"ttl\":\"1s\",\"wait\":\"10s\"}").status())
                .isEqualTo(200);
        assertThat(node.get("/v1/locks/till/check?fencingToken=1").status()).isEqualTo(412);
        var candidate = node.put("/v1/elections/reports/candidates/" + name, "{\"ttl\":\"1s\",\"value\":\"here\"}");
        assertThat(candidate.status()).as(candidate.body()).isEqualTo(200);
    }

    private HttpResponse<String> get(String path) throws IOException {
        try {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
            return client.send(request, BodyHandlers.ofString());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopping);
        }
    }

    private JsonNode ask(String path) {
        try {
            var answer = get(path);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return new Reply(200, answer.body()).json().path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the query returns at least one number. */
    private boolean hasValue(String query) {
        var found = ask("/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)).path("result");
        return StreamSupport.stream(found.spliterator(), false)
                .anyMatch(series -> !series.path("value").path(1).asString().equals("NaN"));
    }

    /** Works until each query has returned a number, but not for ever. Returns the others. */
    private List<String> empty(List<String> queries) {
        var left = new ArrayList<>(queries);
        long begun = System.nanoTime();
        while (!left.isEmpty() && System.nanoTime() - begun < SCRAPED.toNanos()) {
            work();
            left.removeIf(this::hasValue);
        }
        return left;
    }

    @Test
    void eachPanelOfTheDashboardShowsNumbers() throws IOException {
        var queries = OperatingIT.texts(OperatingIT.DASHBOARD, "expr").stream()
                .map(query -> query.replace("$job", "synod").replace("$__rate_interval", "20s"))
                .toList();

        assertThat(queries).hasSizeGreaterThan(30);
        assertThat(empty(queries)).isEmpty();
    }

    @Test
    void eachAlertWatchesNumbersAndIsEvaluated() throws IOException {
        var queries = OperatingIT.texts(OperatingIT.ALERTS, "expr").stream()
                .map(query -> query.replaceAll(LIMIT, " "))
                .toList();

        assertThat(queries).hasSizeGreaterThan(10).noneMatch(query -> query.contains(">") || query.contains("=="));
        assertThat(empty(queries)).isEmpty();
        var rules = ask("/api/v1/rules").path("groups").path(0).path("rules");
        assertThat(rules).hasSameSizeAs(queries);
        assertThat(rules).allMatch(rule -> rule.path("health").asString().equals("ok"));
    }

    @Test
    void aQueryWithoutNumbersIsFound() {
        assertThat(hasValue("synod_slots_guessed_total")).isFalse();
        assertThat(hasValue("0 / 0 * synod_ready")).isFalse();
    }
}

package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Do the dashboard, the alerts and the page for operators speak of meters that an instance really has? */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Tag("long")
class OperatingIT {

    private static final Path ROOT = Path.of("..", "..");
    static final Path DASHBOARD = ROOT.resolve("helm/synod/dashboards/synod.json");
    static final Path ALERTS = ROOT.resolve("helm/synod/alerts/synod.yaml");
    private static final Path PAGE = ROOT.resolve("docs/monitoring.md");

    /** What is no meter in an expression: selectors, ranges, the labels that results are sorted by. */
    private static final Pattern BESIDE =
            Pattern.compile("\\{[^}]*}|\\[[^]]*]|\\b(by|on|without|ignoring) ?\\([^)]*\\)|, \\w+\\)$");

    private static final Pattern METER = Pattern.compile("\\b[a-z]+(_[a-z0-9]+)+\\b(?! ?\\()");
    private static final Pattern SERIES = Pattern.compile("(?m)^([a-z]\\w+)[ {]");
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (synod_\\w+) ");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(synod_\\w+)` \\| [^|]+ \\|$");

    private String scraped = "";

    /** With all that has meters: members, an archive, a certificate, requests. */
    @BeforeAll
    void scrape(@TempDir Path directory) throws IOException, InterruptedException {
        var members = new ArrayList<String>();
        for (int node = 1; node <= 3; node++) {
            members.add(node + "=127.0.0.1:" + Ports.free());
        }
        int port = Ports.free();
        var settings = new ArrayList<>(withAllMeters(directory));
        settings.addAll(List.of(
                "--server.port=" + port,
                "--synod.node.data-dir=" + directory.resolve("data"),
                "--synod.node.id=1",
                "--synod.cluster.members=" + String.join(",", members)));
        try (var instance = new InstanceProcess(directory.resolve("output.log"), port, settings).start()) {
            var page = "/actuator/prometheus";
            // This is a request, too, which the next answer counts.
            Await.until("answers", ClusterOfProcesses.START, () -> instance.statusOf(page) == 200);
            // The JVM has this meter only after its first collection.
            Await.until("collects", ClusterOfProcesses.START, () -> instance.get(page).body().contains("jvm_gc_pause"));
            scraped = instance.get(page).body();
            instance.kill();
        }
        scraped += scrapeWithACursor(directory);
    }

    /** The node above has no majority, so it cannot have a cursor. */
    private static String scrapeWithACursor(Path directory) {
        int port = Ports.free();
        var settings = List.of("--server.port=" + port, "--synod.node.data-dir=" + directory.resolve("alone"));
        try (var instance = new InstanceProcess(directory.resolve("alone.log"), port, settings).start()) {
            leaveAnEventUnread(instance.awaitReady(ClusterOfProcesses.START));
            runAJob(instance);
            var page = "/actuator/prometheus";
            Await.until("shows it", ClusterOfProcesses.START, () -> instance.get(page).body().contains("billing"));
            var meters = instance.get(page).body();
            instance.kill();
            return meters;
        }
    }

    /** Only a cursor that is behind has meters. */
    static void leaveAnEventUnread(InstanceProcess node) {
        var session = node.post("/v1/sessions", "{\"process\":\"shop\",\"ttl\":\"10m\"}").text("id");
        assertThat(node.put("/v1/topics/orders/consumers/billing", "{\"sequence\":0}").status()).isEqualTo(200);
        var event = "{\"session\":\"" + session + "\",\"type\":\"placed\"}";
        assertThat(node.post("/v1/topics/orders/events", event).status()).isEqualTo(201);
    }

    /** Only a job that an instance has declared has meters, and some only after a run. */
    static void runAJob(InstanceProcess node) {
        var session = node.post("/v1/sessions", "{\"process\":\"shop\",\"ttl\":\"10m\"}").text("id");
        var uses = "{\"uses\":[{\"kind\":\"schedule\",\"name\":\"close\",\"value\":\"every PT24H\"}]}";
        assertThat(node.post("/v1/sessions/" + session + "/names", uses).status()).isEqualTo(204);
        var run = "/v1/jobs/close/runs/2026-01-01T00:00:00Z";
        var token = node.put(run, "{\"session\":\"" + session + "\"}").text("fencingToken");
        var outcome = "{\"fencingToken\":" + token + ",\"outcome\":\"succeeded\"}";
        assertThat(node.post(run + "/outcome", outcome).status()).isEqualTo(200);
    }

    /** Settings of an instance with an archive and a certificate, which have meters too. */
    static List<String> withAllMeters(Path directory) throws IOException, InterruptedException {
        var store = Files.createDirectories(directory).resolve("node.p12").toAbsolutePath();
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var made = new ProcessBuilder(
                        keytool, "-genkeypair", "-alias", "node", "-keyalg", "EC", "-dname", "CN=node",
                        "-keystore", store.toString(), "-storepass", "secret")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("keytool.log").toFile())
                .start();
        assertThat(made.waitFor()).isZero();
        return List.of(
                "--synod.archive.url=h2",
                "--spring.ssl.bundle.jks.node.keystore.location=" + store,
                "--spring.ssl.bundle.jks.node.keystore.password=secret");
    }

    private static Set<String> found(Pattern name, String text) {
        return name.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The meters that expressions name and the instance has not. */
    private Set<String> unknown(Collection<String> expressions) {
        var unknown = new TreeSet<String>();
        for (String expression : expressions) {
            METER.matcher(BESIDE.matcher(expression).replaceAll(" ")).results().forEach(it -> unknown.add(it.group()));
        }
        unknown.removeAll(found(SERIES, scraped));
        return unknown;
    }

    /** All texts under these keys, however deep. JSON is YAML too. */
    private static List<String> texts(Object part, Set<String> keys) {
        var texts = new ArrayList<String>();
        if (part instanceof Map<?, ?> fields) {
            fields.forEach((key, value) -> {
                if (keys.contains(key) && value instanceof String text) {
                    texts.add(text);
                }
                texts.addAll(texts(value, keys));
            });
        } else if (part instanceof List<?> parts) {
            parts.forEach(each -> texts.addAll(texts(each, keys)));
        }
        return texts;
    }

    /** All texts under these keys in a file of JSON or YAML. */
    static List<String> texts(Path file, String... keys) throws IOException {
        return texts(new Yaml().<Object>load(Files.readString(file)), Set.of(keys));
    }

    @Test
    void theDashboardShowsMetersThatAreThere() throws IOException {
        var expressions = texts(DASHBOARD, "expr", "query");

        assertThat(expressions).hasSizeGreaterThan(20);
        assertThat(unknown(expressions)).isEmpty();
    }

    @Test
    void theAlertsWatchMetersThatAreThere() throws IOException {
        var expressions = texts(ALERTS, "expr");

        assertThat(expressions).hasSizeGreaterThanOrEqualTo(10);
        assertThat(unknown(expressions)).isEmpty();
    }

    @Test
    void aMeterThatIsNotThereIsFound() {
        assertThat(unknown(List.of("sum by (le) (rate(synod_slots_guessed_total{job=\"a\"}[5m])) / synod_members")))
                .containsExactly("synod_slots_guessed_total");
    }

    @Test
    void eachAlertSaysWhatToDoAndIsOnThePage() throws IOException {
        var alerts = texts(ALERTS, "alert");
        var page = Files.readString(PAGE);

        assertThat(texts(ALERTS, "summary")).hasSameSizeAs(alerts).allMatch(text -> text.endsWith("."));
        assertThat(texts(ALERTS, "description")).hasSameSizeAs(alerts).allMatch(text -> text.endsWith("."));
        assertThat(texts(ALERTS, "severity")).hasSameSizeAs(alerts).allMatch(Set.of("critical", "warning")::contains);
        assertThat(found(Pattern.compile("(?m)^\\| `(Synod\\w+)` \\|"), page)).isEqualTo(new TreeSet<>(alerts));
    }

    @Test
    void thePageExplainsEachMeterAndNoOther() throws IOException {
        assertThat(found(ROW, Files.readString(PAGE))).isEqualTo(found(FAMILY, scraped));
    }
}

package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Does the doctor call a healthy cluster healthy, and no other? */
@Timeout(60)
class DoctorCommandTest {

    private static final String CLUSTER = """
            {"clusterId":"a","self":1,"president":%s,"level":4,"members":[
            {"id":1,"role":"voter","state":"presiding","release":"0.1.0"}%s]}""";

    private static final String PROBLEM = """
            {"problems":[{"code":"lock-held-long","severity":"warning","text":"cron@9 has held the lock for 3 hours.",\
            "remedy":"synod why lock ledger"}]}""";

    private final FakeInstance instance = new FakeInstance();
    private double clockRate = 1;
    private double freeBytes = 5e10;
    private double totalBytes = 1e11;

    @BeforeEach
    void isHealthy() {
        instance.answers("GET /v1/cluster", CLUSTER.formatted(1, ""))
                .answers("GET /v1/problems", "{\"problems\":[]}")
                .answers("GET /actuator/prometheus", () -> """
                        process_uptime_seconds %s
                        disk_free_bytes{path="/data"} %s
                        disk_total_bytes{path="/data"} %s
                        synod_journal_persist_longest_seconds 0.003
                        """.formatted(System.nanoTime() / 1e9 * clockRate, freeBytes, totalBytes));
    }

    @AfterEach
    void end() {
        instance.close();
    }

    @Test
    void allIsWell() {
        var doctor = instance.run("doctor");

        assertThat(doctor.exitCode()).as(doctor.said()).isZero();
        assertThat(doctor.said()).contains("46.6 GB free", "took 3 ms", "runs as fast", "All is well.");
    }

    @Test
    void whatAnInstanceReportsIsAProblemWithItsRemedy() {
        instance.answers("GET /v1/problems", PROBLEM);

        var doctor = instance.run("doctor");

        assertThat(doctor.exitCode()).isOne();
        assertThat(doctor.said())
                .startsWith("warning  cron@9 has held the lock for 3 hours.\n         → synod why lock ledger\n")
                .contains("1 problem.");
        assertThat(instance.run("doctor", "--output=json").said())
                .contains("\"code\":\"lock-held-long\"", "\"remedy\":\"synod why lock ledger\"");
    }

    @ParameterizedTest
    @CsvSource({
        "topic-full, error", "listener-behind, warning", "listener-failing, warning", "listener-lost-events, warning"
    })
    void allIsNotWellBesideAListenersProblem(String code, String severity) {
        instance.answers("GET /v1/problems", """
                {"problems":[{"code":"%s","severity":"%s","text":"The listener billing is stuck.",\
                "remedy":"synod listeners","about":{"kind":"topic","name":"orders"}}]}""".formatted(code, severity));

        var doctor = instance.run("doctor");

        assertThat(doctor.exitCode()).isOne();
        assertThat(doctor.said())
                .startsWith(severity)
                .contains("The listener billing is stuck.", "→ synod listeners")
                .doesNotContain("All is well");
    }

    @Test
    void manyProblemsOfOneKindDoNotHideTheOthers() {
        var jobs = IntStream.range(0, 100)
                .mapToObj("{\"code\":\"job-abandoned\",\"text\":\"Job %d has no result.\"}"::formatted)
                .collect(Collectors.joining(","));
        instance.answers("GET /v1/problems", "{\"problems\":[" + jobs + "]}");
        freeBytes = 1e8;

        assertThat(instance.run("doctor").said())
                .contains("Job 9 has", "Not shown: 90 more of job-abandoned", "0.1 GB free", "101 problems.")
                .doesNotContain("Job 10 has");
        assertThat(instance.run("doctor", "--output=json").said()).contains("Job 99 has");
    }

    @Test
    void aClockThatRunsTooFastIsFound() {
        clockRate = 1.5;

        assertThat(instance.run("doctor").said()).contains("error    The clock of node 1 counted");
    }

    @Test
    void aDiskThatIsNearlyFullIsFound() {
        freeBytes = 1e8;

        assertThat(instance.run("doctor").said()).contains("warning  The disk of node 1 has 0.1 GB free");
    }

    /** The meters of a directory that does not exist are 0. */
    @Test
    void anObserverNeedsNoDisk() {
        freeBytes = 0;
        totalBytes = 0;

        assertThat(instance.run("doctor").said()).contains("All is well.").doesNotContain("disk");
    }

    @Test
    void anEvenNumberOfVotersIsFound() {
        instance.answers("GET /v1/cluster", CLUSTER.formatted(1, ",{\"id\":2,\"role\":\"voter\"}"));

        assertThat(instance.run("doctor").said()).contains("With 2 voters, the cluster bears no more failures");
    }

    @Test
    void anInstanceThatHearsNoPresidentIsFound() {
        instance.answers("GET /v1/cluster", CLUSTER.formatted("null", ""))
                .answers("GET /v1/problems", """
                        {"problems":[{"code":"no-president","severity":"error","text":"Node 1 hears no president.",\
                        "remedy":"Start the voters."}]}""");

        assertThat(instance.run("doctor").said())
                .contains("error    Node 1 hears no president.")
                .doesNotContain("hears the president");
    }

    @Test
    void anInstanceThatFailsDoesNotHideTheOthers() {
        try (var busy = new FakeInstance().answers("GET /v1", "503 {\"type\":\"urn:synod:error:overloaded\"}")) {
            var doctor = instance.run("doctor", "--url", busy.url());

            assertThat(doctor.exitCode()).isOne();
            assertThat(doctor.said()).contains(busy.url() + " answers 503 overloaded", "46.6 GB free");
        }
    }

    @Test
    void metricsAtAnotherPortCountOnlyIfTheyAreOfTheSameNode() {
        try (var api = new FakeInstance()) {
            api.answers("GET /v1/cluster", CLUSTER.formatted(1, "")).answers("GET /v1/problems", "{}");
            var port = "--metrics-port=" + URI.create(instance.url()).getPort();

            instance.answers("GET /actuator/info", "{\"synod\":{\"cluster\":\"a\",\"node\":1}}");
            assertThat(api.run("doctor", port).said()).contains("46.6 GB free", "runs as fast");

            instance.answers("GET /actuator/info", "{\"synod\":{\"cluster\":\"a\",\"node\":2}}");
            assertThat(api.run("doctor", port).said()).contains("Not checked: disk").doesNotContain("GB free");
        }
    }

    @Test
    void anInstanceThatDoesNotAnswerIsFound() {
        instance.close();

        var doctor = instance.run("doctor");

        assertThat(doctor.exitCode()).isOne();
        assertThat(doctor.said()).contains("error    no answer from http://127.0.0.1:", "nothing listens there");
    }
}

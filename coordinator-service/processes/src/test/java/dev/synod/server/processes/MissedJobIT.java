package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees and does when a job's last instance is gone. {@code AlertsTest} has the rules. */
@Tag("long")
@Timeout(300)
class MissedJobIT {

    private static final String EACH_SECOND = """
            {"uses":[{"kind":"schedule","name":"settlement","value":"cron * * * * * * in UTC"}]}""";

    @Test
    void aNodeShowsTheMissedFiringsUntilTheJobIsForgotten(@TempDir Path directory) {
        int port = Ports.free();
        var settings = List.of("--server.port=" + port, "--synod.node.data-dir=" + directory.resolve("data"));
        try (var node = new InstanceProcess(directory.resolve("node.log"), port, settings).start()) {
            showsMissedFirings(node.awaitReady(ClusterOfProcesses.START));
        }
    }

    static void showsMissedFirings(InstanceProcess server) {
        var session = server.post("/v1/sessions", "{\"process\":\"shop\",\"ttl\":\"10m\"}").text("id");
        assertThat(server.post("/v1/sessions/" + session + "/names", EACH_SECOND).status()).isEqualTo(204);
        assertThat(server.delete("/v1/sessions/" + session).status()).isEqualTo(204);

        Await.until("misses three", Duration.ofSeconds(60), () -> meter(server, "missed_firings") >= 3);

        assertThat(meter(server, "overdue_seconds")).isGreaterThan(5);
        var shown = said(server, "jobs", "settlement");
        assertThat(shown.lines().filter(line -> line.matches("\\S+Z +missed .* no instance"))).hasSizeGreaterThan(1);
        assertThat(said(server, "jobs")).containsPattern("settlement +- +overdue");
        assertThat(said(server, "doctor")).contains("Job settlement has been overdue").doesNotContain("All is well");
        var firing = shown.lines().toList().get(1).split(" ", 2)[0];
        assertThat(said(server, "why", "job", "settlement", "--firing", firing)).contains("no instance ran");
        assertThat(said(server, "jobs", "run", "settlement", "--firing", firing))
                .contains("Requested a run of settlement for " + firing, "waits until");
        assertThat(server.get("/v1/jobs/settlement").number("waiting")).isEqualTo(1);
        said(server, "jobs", "cancel", "settlement", "--firing", firing);
        assertThat(server.get("/v1/jobs/settlement").number("waiting")).isZero();
        assertThat(said(server, "jobs", "forget", "settlement")).contains("Forgot the job settlement.");
        assertThat(server.get("/actuator/prometheus").body()).doesNotContain("settlement");
    }

    private static double meter(InstanceProcess server, String name) {
        var line = Pattern.compile("(?m)^synod_job_" + name + "\\{name=\"settlement\"} (\\S+)$")
                .matcher(server.get("/actuator/prometheus").body());
        return line.find() ? Double.parseDouble(line.group(1)) : 0;
    }

    private static String said(InstanceProcess server, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.add("--url=" + server.url());
        try (var verb = Verb.run(all.toArray(String[]::new))) {
            assertThat(verb.exitCode()).as(verb.said()).isIn(0, arguments[0].equals("doctor") ? 1 : 0);
            return verb.said();
        }
    }
}

package dev.synod.spring.internal.dashboard;

import static dev.synod.spring.internal.dashboard.RunningShop.DASHBOARD;
import static dev.synod.spring.internal.dashboard.RunningShop.EXPOSED;
import static dev.synod.spring.internal.dashboard.RunningShop.UNRESTRICTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;

/** Does an application say what is wrong, and can it be repaired, with nothing but Actuator? */
@ExtendWith(OutputCaptureExtension.class)
class OnCallTest {

    private static final String HEALTH = "management.endpoint.health.show-details=always";

    @TempDir
    Path files;

    private static List<String> problems(RunningShop shop) {
        return shop.json("/synod").path("problems").valueStream().map(one -> one.path("code").asString()).toList();
    }

    private static int post(RunningShop shop, String path, String body) {
        return shop.send(shop.change("POST", "/synod/" + path, body)).statusCode();
    }

    private static JsonNode settlement(RunningShop shop) {
        return shop.json("/synod").path("jobs").valueStream()
                .filter(job -> job.at("/job/job").asString().equals("settlement"))
                .findAny()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void logHealthAndMetersTellOfAFailedJobUntilItIsRunAgain(WebApplicationType type, CapturedOutput log)
            throws IOException {
        String[] settings = {EXPOSED, UNRESTRICTED, HEALTH, "management.endpoint.synod.access=unrestricted"};
        try (var shop = new RunningShop(RunningShop.on(type), files, "/actuator", settings)) {
            // Nobody asks: the application finds it by itself.
            Await.eventually("the log", () -> List.of("job-failed", "listener-failing", "dead-letters").stream()
                    .allMatch(code -> log.getAll().contains("problem " + code + " begins")));

            var health = shop.json("/health");
            assertThat(health.path("status").asString()).isEqualTo("UP");
            assertThat(health.at("/components/synodProblems/status").asString()).isEqualTo("WARNING");
            assertThat(health.toString()).contains("the bank does not answer");
            assertThat(shop.get("/prometheus").body()).contains(
                    "synod_job_failed{name=\"settlement\"} 1.0",
                    "synod_cursor_failing{consumer=\"invoices\",topic=\"orders\"} 1.0",
                    "synod_job_overdue_seconds{name=\"settlement\"} 0.0");
            assertThat(shop.json("/synod").path("partitions").toString()).contains("Müller & Söhne", "eu/west");
            var firing = settlement(shop).at("/firings/0");
            assertThat(firing.at("/run/detail").asString()).contains("the bank does not answer");

            Files.createFile(files.resolve("bank"));
            assertThat(post(shop, "jobs/settlement/run/" + firing.path("firing").asString(), "{}")).isEqualTo(200);
            assertThat(post(shop, "listeners/invoices/skip/1", "{}")).isEqualTo(200);
            assertThat(post(shop, "listeners/invoices/skip/1", "{}")).as("the same again").isEqualTo(404);

            Await.until("the run", () -> settlement(shop).at("/firings/0/state").asString().equals("succeeded"));
            Await.until("the listener", () -> problems(shop).equals(List.of("dead-letters")));
            assertThat(settlement(shop).at("/firings/0/begunFor/by").asString()).isEqualTo("alice");
            assertThat(log).contains("problem job-failed has ended", "problem listener-failing has ended");
            assertThat(shop.get("/prometheus").body())
                    .contains("synod_job_failed{name=\"settlement\"} 0.0")
                    .doesNotContain("synod_cursor_failing{consumer=\"invoices\",topic=\"orders\"} 1.0");

            assertThat(post(shop, "jobs/setlement/pause", "{\"reason\":\"a typo\"}")).isEqualTo(404);
            for (var ofForm : List.of("text/plain", "application/x-www-form-urlencoded", "multipart/form-data")) {
                var form = shop.change("POST", "/synod/jobs/settlement/pause?reason=x", "");
                assertThat(shop.send(form.setHeader("Content-Type", ofForm)).statusCode()).isBetween(400, 599);
            }
            assertThat(problems(shop)).doesNotContain("job-paused");
            assertThat(post(shop, "jobs/settlement/pause", "{\"reason\":\"an audit\"}")).isEqualTo(200);
            assertThat(problems(shop)).contains("job-paused");
            assertThat(post(shop, "jobs/settlement/resume", "{}")).isEqualTo(200);
            assertThat(problems(shop)).doesNotContain("job-paused");

            Files.createFile(files.resolve("exporting"));
            assertThat(post(shop, "jobs/export/run", "{}")).isEqualTo(200);
            var export = DASHBOARD + "/v1/jobs/export";
            Await.until("the export", () -> shop.json(export).at("/newest/state").asString().equals("claimed"));
            assertThat(post(shop, "jobs/export/abort", "{\"force\":true}")).isEqualTo(200);
            assertThat(shop.json(export).at("/newest/state").asString()).isEqualTo("failed");
            Files.delete(files.resolve("exporting"));
        }
    }

    @Test
    void anOldSettingAllowsNoOperation() {
        String[] settings = {EXPOSED, UNRESTRICTED, "management.endpoint.synod.enabled=true"};
        try (var shop = new RunningShop(RunningShop.on(WebApplicationType.SERVLET), files, "/actuator", settings)) {
            var refused = shop.send(shop.change("POST", "/synod/jobs/settlement/pause", "{\"reason\":\"x\"}"));

            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.body()).contains("management.endpoint.synod.access=unrestricted");
            assertThat(problems(shop)).doesNotContain("job-paused");
        }
    }
}

package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.synod.server.SynodServer;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Await;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code synod bench} in a process of its own, against a real server. Its events would change what other tests see. */
@RestDoorTest
@DirtiesContext
@Timeout(120)
@Tag("long")
class BenchTest {

    @Autowired
    private Http http;

    @TempDir
    private Path directory;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private Process bench(String... options) throws IOException {
        var bench = Jvm.with("-XX:TieredStopAtLevel=1")
                .running(SynodServer.class, "bench", "--url=http://localhost:" + http.port());
        bench.command().addAll(List.of(options));
        var process = bench
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile())
                .start();
        started.add(process);
        return process;
    }

    private int count(String kind) {
        return http.get("/v1/" + kind + "?limit=1000").is(200).json().path(kind).valueStream()
                .filter(one -> one.toString().contains("bench-"))
                .toList()
                .size();
    }

    @Test
    void measuresEachWorkloadAndLeavesNothingBehind() throws IOException, InterruptedException {
        var plot = directory.resolve("plot.md");
        int exitCode = bench("--for=500ms", "--warm-up=0s", "--clients=4", "--output=json", "--plot=" + plot).waitFor();

        assertThat(exitCode).as(Files.readString(directory.resolve("err"))).isZero();
        var workloads = JsonMapper.shared().readTree(Files.readString(directory.resolve("out"))).path("workloads");
        assertThat(workloads.valueStream().map(result -> result.path("workload").asString()))
                .containsExactly("locks", "contended", "writes", "reads", "local-reads");
        assertThat(workloads).allSatisfy(BenchTest::isPlausible);
        double locks = workloads.path(0).path("most").path("perSecond").asDouble();
        assertThat(Files.readString(plot))
                .contains(String.format(Locale.ROOT, "bar [%.2f, ", locks), "title \"local-reads, ");
        assertThat(List.of(count("sessions"), count("locks"), count("topics")))
                .as(Files.readString(directory.resolve("err")))
                .containsOnly(0);
    }

    /** Holds on a slow machine too: each client sends at least one request, however long it takes. */
    private static void isPlausible(JsonNode result) {
        var most = result.path("most");
        var steady = result.path("steady");
        double rate = steady.path("perSecond").asDouble();
        assertThat(most.path("succeeded").asInt()).as("%s", result).isGreaterThanOrEqualTo(4);
        assertThat(rate).as("%s", result)
                .isCloseTo(Math.max(1, 0.7 * most.path("perSecond").asDouble()), within(0.01));
        assertThat(steady.path("succeeded").asDouble() + steady.path("unsent").asInt())
                .as("every request that was due within half a second")
                .isBetween(rate / 2, rate / 2 + 1);
        for (var load : List.of(most, steady)) {
            assertThat(load.path("refused").asInt() + load.path("failed").asInt()).as("%s", result).isZero();
            var millis = load.path("millis").valueStream().map(JsonNode::asDouble).toList();
            assertThat(millis).as("%s", result).hasSize(5).isSorted().allMatch(time -> time > 0.01 && time < 10_000);
        }
    }

    @Test
    void removesWhatItCreatedWhenItIsStopped() throws IOException, InterruptedException {
        var bench = bench("writes", "--for=1h", "--clients=4");
        Await.until("events", () -> count("topics") == 1);
        assertThat(count("sessions")).isEqualTo(4);

        bench.destroy();

        assertThat(bench.waitFor()).isEqualTo(ExitCode.STOPPED);
        assertThat(List.of(count("sessions"), count("topics")))
                .as(Files.readString(directory.resolve("err")))
                .containsOnly(0);
    }
}

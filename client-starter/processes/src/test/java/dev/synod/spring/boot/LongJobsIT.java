package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.client.rest.ServerProcess;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Are two processes ever at work on a long job, under the three annotations or ShedLock? The TTL is 5 s. */
@Tag("long")
@Tag("headline")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
class LongJobsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> JOBS = List.of("locked", "led", "once", "migrated");

    private final List<Process> processes = new ArrayList<>();
    private final List<ServerProcess> servers = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void startServer() throws IOException {
        Files.createFile(directory.resolve("story"));
        servers.add(new ServerProcess(directory));
        servers.get(0).awaitReady();
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
        servers.forEach(ServerProcess::close);
    }

    /** The jobs go on for longer than both drain timeouts and two TTLs, and Spring waits for them. */
    @Test
    void aRollingDeploymentLetsTheOldProcessFinishAlone() throws Exception {
        var old = startAtWork();
        start("new");
        awaitSeconds(2);

        old.destroy();
        awaitSeconds(15);
        Files.createFile(directory.resolve("end"));

        assertThat(old.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        awaitAll("old ends", JOBS);
        awaitAll("new ends", JOBS);
        assertThat(story()).noneMatch(line -> line.contains("joins") || line.contains("repeats"));
    }

    @Test
    void anOutageOfTheOnlyNodeLetsTheJobsFinishAlone() throws Exception {
        var old = startAtWork();
        start("new");
        awaitSeconds(2);

        servers.get(0).close();
        awaitSeconds(10);
        servers.add(new ServerProcess(directory, servers.get(0).address().getPort()));
        servers.get(1).awaitReady();
        awaitSeconds(15);
        Files.createFile(directory.resolve("end"));

        awaitAll("old ends", JOBS);
        old.destroy();
        awaitAll("new ends", JOBS);
        assertThat(directory.resolve("old.log")).content().contains("session state=EXPIRED");
        assertThat(story()).noneMatch(line -> line.contains("joins") || line.contains("repeats"));
    }

    /** ShedLock's lock stays until its {@code lockAtMostFor}. */
    @Test
    void jobsThatNeverEndDoNotDelayTheEndOfTheJvmAndAreTakenOverAfterIt() throws Exception {
        var old = startAtWork("--spring.lifecycle.timeout-per-shutdown-phase=3s");
        start("new");
        awaitSeconds(2);

        old.destroy();

        assertThat(old.waitFor(30, TimeUnit.SECONDS)).isTrue();
        awaitAll("new begins", List.of("locked", "led", "once"));
        Files.createFile(directory.resolve("end")); // the repetition may wait for a new firing
        awaitAll("new repeats", List.of("a run"));
        assertThat(story()).noneMatch(line -> line.contains("joins"));
    }

    private Process startAtWork(String... settings) throws IOException {
        var old = start("old", settings);
        awaitAll("old begins", JOBS);
        return old;
    }

    private Process start(String name, String... more) throws IOException {
        var settings = new ArrayList<>(List.of(
                "--directory=" + directory,
                "--synod.client.endpoints=" + servers.get(0).address(),
                "--synod.client.process=" + name,
                "--synod.client.ttl=5s",
                "--synod.client.drain-timeout=1s",
                "--logging.level.dev.synod=info",
                "--spring.task.scheduling.pool.size=8"));
        settings.addAll(List.of(more));
        var process = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .running(LongJobs.class, settings.toArray(String[]::new))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    /** Waits until the new process has tried to get the jobs for so long. */
    private void awaitSeconds(int seconds) throws IOException {
        int until = Collections.frequency(story(), "new ticks") + seconds;
        await().atMost(PATIENCE).until(() -> Collections.frequency(story(), "new ticks") >= until);
    }

    private void awaitAll(String what, List<String> jobs) {
        var lines = jobs.stream().map(job -> what + " " + job).toList();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(story()).containsAll(lines));
    }

    private List<String> story() throws IOException {
        return Files.readAllLines(directory.resolve("story"));
    }
}

package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Ports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WarmUpIT {

    @TempDir
    private Path directory;

    @Test
    void sendsAllItsRequestsAndLeavesNothingInTheInstance() {
        int port = Ports.free();
        var settings = List.of(
                "--server.port=" + port,
                "--synod.node.data-dir=" + directory.resolve("data"),
                "--logging.level.dev.synod.server.wiring.WarmUp=debug");
        var options = List.of("-Ddev.synod.warm-up=true");
        try (var instance = new InstanceProcess(directory.resolve("node.log"), port, options, settings).start()) {
            instance.awaitReady(ClusterOfProcesses.START);
            Await.until("the warm-up has ended", ClusterOfProcesses.START, () -> instance.output().contains("rounds")
                    || instance.output().contains("warm-up failed"));

            assertThat(instance.output()).containsPattern("warmed up with (\\d+) of \\1 rounds");
            assertThat(instance.get("/v1/topics/synod.locks/events").body()).contains("\"events\":[]");
            assertThat(instance.get("/v1/sessions").body()).contains("\"sessions\":[]");
            assertThat(instance.get("/v1/topics/topic/events").body()).contains("\"events\":[]");
        }
    }
}

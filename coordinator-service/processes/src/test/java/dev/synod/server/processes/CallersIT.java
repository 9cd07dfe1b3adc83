package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From a token's making to its use: an instance that others than this machine can reach, and the verbs before it. */
@Timeout(180)
@Tag("long")
class CallersIT {

    @TempDir
    private Path directory;

    private Path callers() {
        return directory.resolve("callers.yaml");
    }

    @Test
    void aTokenThatAVerbMakesOpensTheDoorToItsBearer() throws IOException, InterruptedException {
        Files.writeString(callers(), "callers:\n");
        var operator = CallerTokens.create(callers(), "operator", "*:*:*").toString();
        var reports =
                CallerTokens.create(callers(), "reports", "sessions:open:lock.*", "locks:acquire:reports.*").toString();
        var settings = List.of(
                "--server.address=0.0.0.0",
                "--server.port=" + Ports.free(),
                "--management.server.port=" + Ports.free(),
                "--synod.node.data-dir=" + directory.resolve("data"),
                "--synod.security.callers=" + callers());
        int port = Integer.parseInt(settings.get(1).replaceAll("\\D", ""));
        try (var instance = new InstanceProcess(directory.resolve("log"), port, settings).start()) {
            Await.until("the door is there", Duration.ofSeconds(60), () -> instance.statusOf("/v1/cluster") == 401);

            var stranger = Verb.run("status", "--url", instance.url());
            assertThat(stranger.exitCode()).as(stranger.said()).isNotZero();
            assertThat(stranger.said()).contains("unauthenticated");
            var known = Verb.run("status", "--url", instance.url(), "--token-file", operator);
            assertThat(known.exitCode()).as(known.said()).isZero();

            var refused = Verb.run("lock", "ledger", "--url", instance.url(), "--token-file", reports, "--", "true");
            assertThat(refused.exitCode()).as(refused.said()).isEqualTo(77);
            assertThat(refused.said()).contains("reports lacks the right locks:acquire:ledger");
            assertThat(instance.output()).doesNotContain(Files.readString(Path.of(operator)).strip());
        }
    }
}

package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.server.SynodServer;
import dev.synod.testreport.Jvm;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real process whose output is a full pipe. */
@Tag("long")
class UnreadLogTest {

    @Test
    void aNodeBecomesReadyAndEndsAtASignal(@TempDir Path directory) throws Exception {
        int port = Ports.free();
        var readiness = URI.create("http://127.0.0.1:" + port + "/actuator/health/readiness").toURL();
        var server = Jvm.with("-XX:TieredStopAtLevel=1").running(
                        SynodServer.class,
                        "server",
                        "--server.port=" + port,
                        "--synod.node.data-dir=" + directory,
                        "--logging.level.org.springframework.beans=trace") // far more than a pipe takes
                .redirectErrorStream(true)
                .start();
        try {
            await().atMost(Duration.ofSeconds(90)).ignoreExceptions().untilAsserted(readiness::getContent);
            assertThat(server.getInputStream().available()).as("unread bytes").isGreaterThan(8 << 10);

            server.toHandle().destroy(); // Process.destroy would close the pipe

            assertThat(server.waitFor(30, TimeUnit.SECONDS)).as("has ended").isTrue();
            assertThat(server.exitValue()).isZero();
        } finally {
            server.destroyForcibly();
        }
    }
}

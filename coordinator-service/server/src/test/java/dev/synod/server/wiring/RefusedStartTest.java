package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.SynodServer;
import dev.synod.testreport.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a real process prints if its start fails after the web server has begun. */
@Timeout(120)
@Tag("long")
class RefusedStartTest {

    @TempDir
    private Path directory;

    @Test
    void aBadCallersFileIsReportedWithoutAWarningOfSpring() throws Exception {
        var callers = Files.writeString(directory.resolve("callers.yaml"), "callers: nobody\n");
        var output = directory.resolve("output");
        var server = Jvm.with("-XX:TieredStopAtLevel=1").running(
                        SynodServer.class,
                        "server",
                        "--server.port=0",
                        "--synod.node.data-dir=" + directory.resolve("data"),
                        "--synod.security.callers=" + callers)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(server.waitFor()).isEqualTo(78);
        } finally {
            server.destroyForcibly();
        }

        assertThat(Files.readString(output))
                .contains("synod: synod.security.callers is " + callers + ", but ")
                .doesNotContain("WARN", "ERROR", "synod-audit");
    }
}

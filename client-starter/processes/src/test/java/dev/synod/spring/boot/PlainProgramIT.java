package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.ServerProcess;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Does a program work that has {@code synod-client} and nothing else? */
@Timeout(180)
@Tag("long")
class PlainProgramIT {

    @Test
    void itTakesALockAndLeadsAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        var classPath = new ArrayList<String>();
        new ApplicationClassPath().of("synod-client").forEach(jar -> classPath.add(jar.toString()));
        assertThat(classPath).noneMatch(jar -> jar.contains("springframework") || jar.contains("/starter/"));
        classPath.add(Path.of("target", "test-classes").toString());

        try (var server = new ServerProcess(directory).awaitReady();
                var client = new RestSynodClient(RestSettings.of(List.of(server.address())))) {
            var program = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            String.join(File.pathSeparator, classPath),
                            PlainProgram.class.getName(),
                            server.address().toString())
                    .redirectErrorStream(true)
                    .start();
            var output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(program.waitFor()).as(output).isZero();
            assertThat(output).containsPattern("holds ledger with token \\d+\\Rleads reports with token \\d+");
            assertThat(client.election("reports", 0, Duration.ZERO).leader()).isEmpty();
        }
    }
}

package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a measurement if {@code synod bench} cannot write its charts at the end? */
@Timeout(60)
class BenchPlotTest {

    @Test
    void theResultsArePrintedAndTheErrorNamesTheFile(@TempDir Path directory) {
        var plot = directory.resolve("charts.md");
        try (var instance = new FakeInstance()) {
            instance.answers("GET /v1/locks/", "{}").answers("DELETE /v1/sessions/", "{}");
            instance.answers("POST /v1/sessions", () -> {
                var _ = plot.toFile().mkdir(); // after the verb has checked the file, like a disk that gets full
                return "{\"id\":\"bench@7\"}";
            });

            var run = instance.run(
                    "bench", "local-reads", "--clients=1", "--for=50ms", "--warm-up=0s", "--plot=" + plot);

            assertThat(run.exitCode()).as(run.said()).isEqualTo(ExitCode.FAILED);
            assertThat(run.said()).containsSubsequence("\nlocal-reads ", "cannot write the charts to " + plot);
        }
    }
}

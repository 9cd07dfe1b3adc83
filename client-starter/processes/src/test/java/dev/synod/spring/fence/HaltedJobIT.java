package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.Run;
import dev.synod.client.SynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.testreport.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** A job's process halts after its transaction has committed, and before it has reported that to the coordinator. */
@Timeout(240)
class HaltedJobIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final JdbcTemplate jdbc = new JdbcTemplate(Postgres.shared());

    @Test
    void theFiringCommitsOnceAndItsRepetitionSucceeds(@TempDir Path directory) throws Exception {
        jdbc.execute("create table settlement (firing text)");
        try (var server = new ServerProcess(directory)) {
            var coordinator = server.awaitReady().address().toString();
            var output = directory.resolve("output");
            var first = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                    .running(Settlement.class, Postgres.url(), coordinator)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(first.waitFor()).as(Files.readString(output)).isEqualTo(Settlement.HALTED);
            } finally {
                first.destroyForcibly();
            }
            var committed = firings("settlement");
            assertThat(committed).hasSize(1).isEqualTo(firings("synod_firing"));

            try (var next = Settlement.start(Postgres.url(), coordinator)) {
                var client = next.getBean(SynodClient.class);
                var firing = Instant.parse(committed.get(0));
                await().atMost(PATIENCE).untilAsserted(() -> assertThat(client.run("settlement", firing).orElseThrow())
                        .returns(Run.State.succeeded, Run::state)
                        .matches(run -> run.attempt() > 1));

                assertThat(firings("settlement")).isEqualTo(committed);
                await().atMost(PATIENCE).until(() -> firings("synod_firing").isEmpty());
            }
        }
    }

    private List<String> firings(String table) {
        return jdbc.query("select firing from " + table, (row, number) -> row.getString(1));
    }
}

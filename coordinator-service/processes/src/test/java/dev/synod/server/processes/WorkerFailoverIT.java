package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Do the programs of {@code synod lead} and {@code synod lock} outlive the node that they have asked first? */
@Timeout(240)
@Tag("long")
class WorkerFailoverIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration TTL = Duration.ofSeconds(10);

    @Test
    void stoppingOneNodeEndsNoWorker() throws IOException {
        try (var cluster = new ClusterOfProcesses("worker-failover", 3).start()) {
            var first = cluster.node(cluster.president());
            var urls = first.url() + "," + cluster.followers().getFirst().url();
            var done = cluster.directory().resolve("done");
            var program = "echo works; until [ -e " + done.toAbsolutePath() + " ]; do sleep 0.1; done";
            try (var lead = start("lead", urls, program);
                    var lock = start("lock", urls, program)) {
                var workers = List.of(lead, lock);
                Await.until("both have begun", SOON, () -> workers.stream().noneMatch(it -> it.said().isEmpty()));
                assertThat(workers).allSatisfy(worker -> assertThat(worker.said().strip()).isEqualTo("works"));

                first.terminate();
                first.exitCode(SOON);
                long stopped = System.nanoTime();
                assertThat(Verb.run("elections", "--url", urls).said()).contains("reports ");
                Await.until("a whole TTL", SOON, () -> System.nanoTime() - stopped > TTL.toNanos());
                Files.createFile(done);

                for (var worker : workers) {
                    assertThat(worker.exitCode()).as(worker.said()).isZero();
                    assertThat(worker.said().strip()).isEqualTo("works");
                }
                assertThat(Verb.run("sessions", "--url", urls).said()).startsWith("No session is open");
            }
        }
    }

    private static Verb start(String verb, String urls, String program) {
        return Verb.start(verb, "reports", "--url", urls, "--ttl", TTL.toSeconds() + "s", "--", "sh", "-c", program);
    }
}

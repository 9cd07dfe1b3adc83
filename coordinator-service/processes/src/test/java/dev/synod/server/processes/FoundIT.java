package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster of which one member never starts, and one that loses a disk. */
@Timeout(300)
@Tag("long")
class FoundIT {

    private static final String TAKE = "{\"ttl\":\"10m\"}";
    private static final String VOTING = "/actuator/health/voting";

    @Test
    void withoutAMemberAndThenWithAnEmptiedDirectory() {
        try (var cluster = new ClusterOfProcesses("found", 3)) {
            var first = cluster.node(1).start();
            var second = cluster.node(2).start();
            Await.until(
                    "the cluster is founded",
                    ClusterOfProcesses.START,
                    () -> Verb.run("found", "--without", "3", "--url", first.url()).exitCode() == 0);
            first.awaitReady(ClusterOfProcesses.START);
            long token = first.put("/v1/locks/ledger/holds/a1", TAKE).number("fencingToken");
            cluster.start();
            assertThat(cluster.node(3).get("/v1/locks/ledger").number("fencingToken")).isEqualTo(token);
            Await.until("the third node votes", ClusterOfProcesses.START, () -> cluster.node(3).output()
                    .contains(" voting"));

            second.kill();
            ClusterOfProcesses.emptied(cluster.dataOf(2));
            second.start();
            Await.until("the node says why it does not vote", ClusterOfProcesses.START, () -> second.output()
                    .contains("its disk is new"));
            second.awaitReady(ClusterOfProcesses.START);
            assertThat(second.statusOf(VOTING)).isEqualTo(503);
            Await.until("a voter counts", ClusterOfProcesses.START, () -> first.statusOf(VOTING) == 200);

            assertThat(second.put("/v1/locks/other/holds/a1", TAKE).number("fencingToken")).isGreaterThan(token);
            assertThat(second.get("/v1/locks/ledger").number("fencingToken")).isEqualTo(token);
        }
    }
}

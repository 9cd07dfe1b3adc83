package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every voter loses its disk in turn, and nobody changes a setting. So it is with the Helm chart. */
@Timeout(400)
@Tag("long")
class LostDisksIT {

    @Test
    void theFirstSettingsStillServeVotersAndSidecars() {
        try (var cluster = new ClusterOfProcesses("lost-disks", 3, List.of("--synod.node.on-damage=replace"))) {
            cluster.start();
            long token = cluster.node(1).put("/v1/locks/kept/holds/a1", "{\"ttl\":\"10m\"}").number("fencingToken");

            for (int id : List.of(3, 3, 2, 1)) {
                loseDiskAndAwaitVote(cluster, id);
            }
            var sidecar = cluster.add(9, "--synod.node.role=observer", "--synod.cluster.members=" + cluster.members());
            sidecar.start().awaitReady(ClusterOfProcesses.START);

            assertThat(Belonging.voters(sidecar)).hasSize(3).doesNotContain(1, 2, 3);
            assertThat(sidecar.get("/v1/locks/kept").number("fencingToken")).isEqualTo(token);
            assertThat(sidecar.put("/v1/locks/new/holds/a1", "{\"ttl\":\"10m\"}").status()).isEqualTo(200);
            assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.output())
                    .doesNotContain("connected to itself", "Set the same synod.cluster.members"));
        }
    }

    private static void loseDiskAndAwaitVote(ClusterOfProcesses cluster, int id) {
        var node = cluster.node(id);
        var other = cluster.node(id % 3 + 1);
        node.kill();
        ClusterOfProcesses.emptied(cluster.dataOf(id));

        assertThat(node.start().exitCode(ClusterOfProcesses.START)).as("it ends once, for a new id").isZero();
        node.start().awaitReady(ClusterOfProcesses.START);

        int fresh = node.get("/v1/cluster").json().path("self").asInt();
        Await.until("node " + fresh + " votes in place of the lost one", ClusterOfProcesses.START, () ->
                Belonging.voters(other).contains(fresh)
                        && Belonging.voters(other).size() == 3
                        && Belonging.isSettled(other));
    }
}

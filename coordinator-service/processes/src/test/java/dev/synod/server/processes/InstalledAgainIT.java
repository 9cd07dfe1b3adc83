package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All voters start again with empty disks and the same settings, while an application's sidecar goes on running. */
@Timeout(300)
@Tag("long")
class InstalledAgainIT {

    private static final String TAKE = "{\"ttl\":\"10m\"}";

    /** It once applied the new cluster's decrees to the old state, and granted a lock that was held. */
    @Test
    void theSidecarAnswersNothingUntilItIsRestarted() {
        installAgain("installed-again", cluster -> {
            Stream.of(1, 2, 3).forEach(id -> ClusterOfProcesses.emptied(cluster.dataOf(id)));
            return Stream.of(1, 2, 3).map(cluster::node).toList();
        });
    }

    /** Node 1001 is what takes the place of node 1 after a lost disk. No voter has ever known a node 1. */
    @Test
    void alsoIfTheNewClusterHasNoneOfItsVoters() {
        installAgain("other-voters", cluster -> {
            String members = "--synod.cluster.members=" + cluster.members().replaceAll("(\\d)=", "100$1=");
            return Stream.of(1001, 1002, 1003).map(id -> cluster.add(id, "--synod.node.id=" + id, members)).toList();
        });
    }

    /** @param newVoters prepares the voters of the second installation, after those of the first have ended */
    private static void installAgain(String name, Function<ClusterOfProcesses, List<InstanceProcess>> newVoters) {
        try (var cluster = new ClusterOfProcesses(name, 3)) {
            var first = cluster.start().nodes().stream().toList();
            var sidecar = cluster.add(9, "--synod.node.role=observer", "--synod.cluster.members=" + cluster.members());
            sidecar.start().awaitReady(ClusterOfProcesses.START);
            assertThat(sidecar.put("/v1/locks/old/holds/a1", TAKE).status()).isEqualTo(200);

            first.forEach(InstanceProcess::kill);
            var second = newVoters.apply(cluster);
            second.forEach(InstanceProcess::start);
            second.forEach(voter -> voter.awaitReady(ClusterOfProcesses.START));
            assertThat(second.getFirst().put("/v1/locks/ledger/holds/first", TAKE).status()).isEqualTo(200);

            Await.until("the sidecar names the remedy", ClusterOfProcesses.START, () ->
                    sidecar.get("/v1/problems").json().toString().contains("restart the observer"));
            assertThat(sidecar.get("/actuator/health/readiness").status()).isEqualTo(503);
            assertThat(sidecar.put("/v1/locks/ledger/holds/second", TAKE).status()).isEqualTo(503);

            sidecar.kill();
            sidecar.start().awaitReady(ClusterOfProcesses.START);
            assertThat(sidecar.put("/v1/locks/ledger/holds/second", TAKE).status()).isEqualTo(409);
        }
    }
}

package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Do fencing tokens grow through a restore, a second restore of the same backup, and a new installation? */
@Timeout(240)
@Tag("long")
class RestoreAndTokensIT {

    private static final String TAKE = "{\"ttl\":\"1h\"}";

    private final List<Long> tokens = new ArrayList<>();

    @Test
    void theyDoAndNoneOfTheBackupIsConfirmed() {
        Path backup;
        String session;
        try (var old = new ClusterOfProcesses("tokens-old", 1)) {
            var node = old.start().node(1);
            backup = old.directory().resolve("backup").toAbsolutePath();
            session = node.post("/v1/sessions", "{\"process\":\"a\",\"ttl\":\"1h\"}").text("id");
            tokens.add(node.put("/v1/locks/ledger/holds/a1", in(session)).number("fencingToken"));
            tokens.add(node.put("/v1/locks/own/holds/a1", TAKE).number("fencingToken"));
            assertThat(snapshot(backup, node).exitCode()).isZero();
            node.delete("/v1/sessions/" + session);
            takeLocks(node);
        }
        for (var name : List.of("tokens-restored", "tokens-restored-again")) {
            try (var cluster = new ClusterOfProcesses(name, 1)) {
                var node = restored(backup, cluster, name);
                assertThatItIsVoidButKeepsItsLock(node, session);
                takeLocks(node);
            }
        }
        try (var fresh = new ClusterOfProcesses("tokens-new", 1)) {
            var node = fresh.start().node(1);
            takeLocks(node);
            var overwriting = snapshot(backup, node);
            assertThat(overwriting.exitCode()).isOne();
            assertThat(overwriting.said()).contains("backup of another cluster");
        }

        assertThat(tokens).isSorted().doesNotHaveDuplicates().allMatch(token -> token < 1L << 53);
    }

    private void assertThatItIsVoidButKeepsItsLock(InstanceProcess node, String session) {
        assertThat(List.of(
                        node.post("/v1/sessions/" + session + "/keep-alive", ""),
                        node.get("/v1/sessions/" + session),
                        node.put("/v1/locks/ledger/holds/a1", in(session)),
                        node.put("/v1/locks/own/holds/a1", TAKE),
                        node.post("/v1/locks/own/holds/a1/renew", "{}")))
                .extracting(Reply::problem)
                .containsOnly("session-expired");
        assertThat(node.get("/v1/locks/ledger/check?fencingToken=" + tokens.getFirst()).status()).isEqualTo(412);
        assertThat(node.delete("/v1/sessions/" + session).status()).isEqualTo(204);
        assertThat(node.put("/v1/locks/ledger/holds/b1", TAKE).problem()).isEqualTo("lock-unavailable");
    }

    private void takeLocks(InstanceProcess node) {
        for (int i = 0; i < 5; i++) {
            tokens.add(node.put("/v1/locks/x" + i + "/holds/h", TAKE).number("fencingToken"));
        }
    }

    private static InstanceProcess restored(Path backup, ClusterOfProcesses cluster, String name) {
        var restore = Verb.run(
                "restore",
                backup.toString(),
                "--data-dir=" + cluster.dataOf(1),
                "--cluster-id=" + name,
                "--node-id=1",
                "--members=" + cluster.members());
        assertThat(restore.exitCode()).as(restore.said()).isZero();
        return cluster.add(1, "--synod.node.id=1", "--synod.cluster.members=" + cluster.members())
                .start()
                .awaitReady(ClusterOfProcesses.START);
    }

    private static Verb snapshot(Path file, InstanceProcess node) {
        return Verb.run("snapshot", file.toString(), "--url", node.url());
    }

    private static String in(String session) {
        return "{\"session\":\"" + session + "\"}";
    }
}

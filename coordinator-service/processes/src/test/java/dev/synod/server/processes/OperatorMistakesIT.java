package dev.synod.server.processes;

import static dev.synod.server.processes.ClusterOfProcesses.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Nodes that seem well, but would cost the cluster its majority, its agreement or its rights. */
@Timeout(400)
@Tag("long")
class OperatorMistakesIT {

    @TempDir
    private Path directory;

    private static void awaitProblem(InstanceProcess node, String code) {
        Await.until(code, START, () -> node.statusOf("/v1/problems") == 200
                && node.get("/v1/problems").json().toString().contains(code));
    }

    @Test
    void aMemberAtAWrongAddressGetsNoVote() {
        try (var cluster = new ClusterOfProcesses("wrong-address", 3).start()) {
            int advertised = Ports.free();
            var address = "127.0.0.1:" + advertised;
            var members = "--synod.cluster.members=" + cluster.members();
            var wrong = cluster.add(4, "--synod.node.id=4", members, "--synod.peer.advertised=" + address,
                    "--synod.peer.port=" + Ports.free());
            wrong.start().awaitReady(START);
            var first = cluster.node(1);
            assertThat(Verb.run("members", "add", "4", address, "--url", first.url()).exitCode()).isZero();

            awaitProblem(first, "member-unreached");
            awaitProblem(wrong, "member-unreached");
            assertThat(wrong.statusOf("/actuator/health/voting")).isEqualTo(503);
            assertThat(first.delete("/v1/cluster/members/3").text("detail")).contains("not reached its address");

            var right = cluster.add(4, "--synod.node.id=4", members, "--synod.peer.advertised=" + address).start();
            Await.until("it votes", START, () -> right.statusOf("/actuator/health/voting") == 200);
        }
    }

    @Test
    void twoProcessesWithOneDirectoryAreAProblemAtEachNode() throws IOException {
        try (var cluster = new ClusterOfProcesses("copied", 3).start()) {
            var original = cluster.node(3);
            original.kill();
            FileSystemUtils.copyRecursively(cluster.dataOf(3), cluster.dataOf(4));
            original.start().awaitReady(START);
            assertThat(cluster.node(1).get("/v1/problems").json().toString()).doesNotContain("node-duplicated");

            cluster.add(4, "--synod.node.id=3", "--synod.cluster.members=" + cluster.members(),
                    "--synod.peer.port=" + Ports.free()).start();

            cluster.nodes().forEach(node -> awaitProblem(node, "node-duplicated"));
            var doctor = Verb.run("doctor", "--url", cluster.node(1).url());
            assertThat(doctor.said()).contains("Two processes run as node 3");
            assertThat(doctor.exitCode()).isNotZero();
        }
    }

    @Test
    void aSidecarGivesNoMoreRightsThanAVoter() throws IOException, InterruptedException {
        var file = Files.writeString(directory.resolve("callers.yaml"), "callers:\n");
        var operator = CallerTokens.create(file, "operator", "*:*:*").toString();
        var reports =
                CallerTokens.create(file, "reports", "sessions:open:lock.*", "locks:acquire:reports.*").toString();
        var callers = "--synod.security.callers=" + file;
        try (var cluster = new ClusterOfProcesses("sidecar-rights", 3, List.of(callers)).start()) {
            var members = "--synod.cluster.members=" + cluster.members();
            var open = cluster.add(9, "--synod.node.role=observer", members).start();
            Await.until("the refusal", START, () -> open.output().contains("the same synod.security.callers"));
            assertThat(open.isReady()).isFalse();

            var url = cluster.add(9, "--synod.node.role=observer", members, callers).start().awaitReady(START).url();

            assertThat(cluster.node(9).statusOf("/v1/locks")).isEqualTo(401);
            assertThat(Verb.run("lock", "reports.a", "--url", url, "--token-file", reports, "--", "true").exitCode())
                    .isZero();
            assertThat(Verb.run("lock", "ledger", "--url", url, "--token-file", reports, "--", "true").said())
                    .contains("reports lacks the right");
            assertThat(List.of(
                            Verb.run("members", "remove", "3", "--url", url, "--token-file", operator),
                            Verb.run("transfer", "--url", url, "--token-file", operator)))
                    .allSatisfy(verb -> assertThat(verb.said()).contains("is an observer", "to a voter"));
        }
    }
}

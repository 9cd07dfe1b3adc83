package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.FeatureLevel;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two releases side by side: three voters get the next release one by one under load, then the old one again, then the
 * next one after all, and an operator finishes the upgrade. If the old release has the newest feature level too, the
 * next one gets an artificial one. Run by {@code scripts/upgrade}.
 */
class UpgradeEndurance {

    private static final int CLIENTS = 4;
    private static final int COMMANDS = 150;

    /** A raise is in force so many slots later. */
    private static final int ALPHA = 2_048;

    private static final Duration LEAVE = Duration.ofSeconds(30);

    private long nextLevel;
    private long commands;
    private long sentAgain;

    @Test
    @Timeout(900)
    void thereAndBackUnderLoad() throws Exception {
        try (var cluster = new ClusterOfProcesses("upgrade", 3)) {
            cluster.nodes().forEach(InstanceProcess::runOldRelease);
            cluster.start();
            nextLevel = Math.max(FeatureLevel.NEWEST, level(cluster.node(1)) + 1);
            replaceAll(cluster, "the next release", this::runNextRelease);
            replaceAll(cluster, "the old release again", InstanceProcess::runOldRelease);
            replaceAll(cluster, "the next release after all", this::runNextRelease);
            finish(cluster);
            aNodeOfTheOldReleaseSaysWhatItNeeds(cluster);
        }
        System.out.printf("%d requests, %d sent again, 0 not settled by that%n", commands, sentAgain);
    }

    private void runNextRelease(InstanceProcess node) {
        node.runThisRelease(List.of("-Ddev.synod.feature-level=" + nextLevel));
    }

    private interface Release {
        void runOn(InstanceProcess node);
    }

    private void replaceAll(ClusterOfProcesses cluster, String name, Release release) throws Exception {
        try (var clients = clients(cluster)) {
            for (int id = 3; id >= 1; id--) {
                clients.awaitMore(COMMANDS);
                var node = cluster.node(id);
                node.terminate();
                assertThat(node.exitCode(LEAVE)).isZero();
                release.runOn(node);
                cluster.start();
                clients.awaitMore(COMMANDS);
                doAllKinds(node, name.hashCode() + "-" + id);
            }
            count(clients);
        }
        System.out.printf("%s on all nodes: %d requests so far, %s%n", name, commands, compared(cluster));
    }

    private static StubbornClients clients(ClusterOfProcesses cluster) {
        return new StubbornClients(cluster.nodes().stream().map(InstanceProcess::port).toList(), CLIENTS);
    }

    private void count(StubbornClients clients) {
        commands += clients.commands();
        sentAgain += clients.sentAgain();
    }

    /** One change of each kind, so that the states that are compared have something of everything. */
    private static void doAllKinds(InstanceProcess node, String name) {
        var session = node.post("/v1/sessions", "{\"process\":\"p\",\"ttl\":\"1h\"}").text("id");
        var in = "{\"session\":\"" + session + "\"";
        assertThat(node.put("/v1/locks/kept" + name + "/holds/a", in + "}").status()).isEqualTo(200);
        assertThat(node.put("/v1/elections/e/candidates/c" + name, in + ",\"value\":\"v\"}").status()).isEqualTo(200);
        assertThat(node.put("/v1/jobs/j" + name + "/runs/2026-01-01T00:00:00Z", in + ",\"runner\":\"r\"}").status())
                .isEqualTo(200);
        assertThat(node.post("/v1/topics/t/events", in + ",\"type\":\"x\",\"data\":{}}").status()).isEqualTo(201);
    }

    /** Nobody writes now. So the nodes come to the same slot, and their states there must be equal. */
    private static String compared(ClusterOfProcesses cluster) throws Exception {
        var seen = new TreeSet<String>();
        for (int left = 100; left > 0; left--) {
            seen.clear();
            for (var node : cluster.nodes()) {
                seen.add(digest(node));
            }
            if (seen.stream().map(digest -> digest.substring(0, digest.indexOf(' '))).distinct().count() == 1) {
                break;
            }
        }
        assertThat(seen).as("the states of all nodes").hasSize(1);
        assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.meter("synod_state_differs")).isZero());
        return "state " + seen.first();
    }

    /** The last slot of the node's state, and the checksum of the state. */
    private static String digest(InstanceProcess node) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            var answer = client.send(
                    HttpRequest.newBuilder(URI.create(node.url() + "/v1/cluster/snapshot")).build(),
                    HttpResponse.BodyHandlers.discarding());
            assertThat(answer.statusCode()).isEqualTo(200);
            return answer.headers().firstValue("Content-Disposition").orElseThrow().replaceAll("\\D", "") + " "
                    + answer.headers().firstValue("Repr-Digest").orElseThrow();
        }
    }

    private void finish(ClusterOfProcesses cluster) throws Exception {
        try (var clients = clients(cluster);
                var shown = Verb.run("upgrade", "--url", cluster.node(2).url());
                var finished = Verb.run("upgrade", "--finish", "--url", cluster.node(2).url())) {
            assertThat(shown.said()).contains("All members support level " + nextLevel + ". Finish the upgrade");
            assertThat(finished.exitCode()).as(finished.said()).isZero();
            assertThat(finished.said()).contains("the cluster has feature level " + nextLevel);
            clients.awaitMore(ALPHA);
            Await.until("the level", LEAVE, () -> level(cluster.node(1)) == nextLevel);
            usesLevel12(cluster.node(3));
            count(clients);
        }
        System.out.printf("upgrade finished: %d requests so far, %s%n", commands, compared(cluster));
    }

    /** So the states that are compared next have something that release 0.1.0 cannot store. */
    private static void usesLevel12(InstanceProcess node) {
        var session = node.post("/v1/sessions", "{\"process\":\"p\",\"ttl\":\"1h\"}").text("id");
        var uses = "{\"uses\":[{\"kind\":\"job\",\"name\":\"j\",\"value\":\"shop\"}]}";
        assertThat(node.post("/v1/sessions/" + session + "/names", uses).status()).isEqualTo(204);
        doAllKinds(node, "upgraded");
    }

    private static long level(InstanceProcess node) {
        return node.get("/v1/cluster").number("level");
    }

    private void aNodeOfTheOldReleaseSaysWhatItNeeds(ClusterOfProcesses cluster) throws Exception {
        var node = cluster.node(3);
        node.terminate();
        assertThat(node.exitCode(LEAVE)).isZero();
        node.runOldRelease();
        node.start();
        Await.until("an answer", ClusterOfProcesses.START, () -> node.statusOf("/v1/locks/l") == 503);
        Await.until("words", LEAVE, () -> node.get("/v1/locks/l").problem().equals("not-serving"));
        var said = node.get("/v1/locks/l").text("detail");
        assertThat(said).contains("upgraded to feature level " + nextLevel).contains("Start the newer release on it");
        assertThat(node.isReady()).isFalse();
        try (var clients = clients(cluster)) {
            clients.awaitMore(COMMANDS);
            assertThat(node.isAlive()).isTrue();
            count(clients);
        }
        System.out.println("a node with the old release says: " + said);

        node.terminate();
        assertThat(node.exitCode(LEAVE)).isZero();
        runNextRelease(node);
        cluster.start();
        System.out.println("it is back with the next release, " + compared(cluster));
    }
}

package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import dev.synod.testreport.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Three instances, and what may happen to one or two of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Slow("only here is a president killed, or told to leave, while clients write")
@Order(1) // takes long
class ThreeNodesIT {

    /** Long enough that no session ends while a test runs. */
    private static final String TAKE = "{\"ttl\":\"10m\"}";

    private final ClusterOfProcesses cluster = new ClusterOfProcesses("three", 3);

    @BeforeEach
    void allAreReady() {
        cluster.start();
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @Test
    void anyNodeTakesAnyRequest() {
        var hold = cluster.node(1).put("/v1/locks/any/holds/a1", TAKE);
        assertThat(hold.status()).as(hold.body()).isEqualTo(200);

        for (var node : cluster.nodes()) {
            assertThat(node.put("/v1/locks/any/holds/a1", TAKE).number("fencingToken"))
                    .isEqualTo(hold.number("fencingToken"));
            assertThat(node.get("/v1/locks/any").number("fencingToken")).isEqualTo(hold.number("fencingToken"));
            assertThat(node.put("/v1/locks/any/holds/b1", TAKE).problem()).isEqualTo("lock-unavailable");
        }
    }

    @Test
    void aHoldSurvivesTheKillingOfThePresidentAndTheNextTokenIsLarger() {
        var token = cluster.node(1).put("/v1/locks/kept/holds/a1", TAKE).number("fencingToken");
        killed("kept", token, 1);

        var president = cluster.node(cluster.president());
        assertThat(cluster.followers().getFirst().delete("/v1/locks/kept/holds/a1").status()).isEqualTo(204);
        assertThat(president.put("/v1/locks/kept/holds/b1", TAKE).number("fencingToken")).isGreaterThan(token);
    }

    @Test
    void eachNodeSaysWhichOneIsMissing() {
        var missing = cluster.followers().getFirst();
        Await.until("no problem", Duration.ofSeconds(10), () -> problems().allMatch(String::isEmpty));

        missing.kill();

        Await.until("both others say it", Duration.ofSeconds(10), () -> problems().allMatch("node-silent"::equals));
    }

    /** The codes of the problems that each running node knows. */
    private Stream<String> problems() {
        return cluster.nodes().stream()
                .filter(InstanceProcess::isAlive)
                .map(node -> node.get("/v1/problems").json().path("problems").valueStream()
                        .map(problem -> problem.path("code").asString())
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aPresidentThatIsToldToLeaveHandsOverFirst() {
        left("handed-over");
    }

    @Test
    @Tag("long")
    void writesAreAnsweredWithinASecondOfAPresidentsDeath() {
        var what = "SIGKILL of the president to the next answered write";
        var token = cluster.node(1).put("/v1/locks/lasting/holds/a1", TAKE).number("fencingToken");
        assertMedianWithin(Duration.ofSeconds(1), 5, what, round -> killed("lasting", token, round));
    }

    @Test
    @Tag("long")
    void whileAPresidentLeavesNoWriteWaitsLong() {
        var what = "longest time between two answered writes while the president leaves";
        assertMedianWithin(Duration.ofMillis(400), 3, what, round -> left("leave-" + round));
    }

    /** Kills the president, and looks whether a lock is held as before; the time until another one answered a write. */
    private Duration killed(String lock, long token, int round) {
        int president = cluster.start().president();
        var survivors = cluster.followers();
        long killed = System.nanoTime();
        cluster.node(president).kill();
        Writer.writeOnce(lock + "-gap-" + round, survivors);
        var gap = Duration.ofNanos(System.nanoTime() - killed);

        for (var survivor : survivors) {
            assertThat(survivor.get("/v1/locks/" + lock).number("fencingToken")).isEqualTo(token);
            assertThat(survivor.put("/v1/locks/" + lock + "/holds/b1", TAKE).problem()).isEqualTo("lock-unavailable");
        }
        return gap;
    }

    /** Tells the president to leave; the longest time between two answers to a client that writes meanwhile. */
    private Duration left(String name) {
        int president = cluster.start().president();
        try (var writer = new Writer(name + "-", cluster.followers())) {
            writer.awaitMore(20);
            cluster.node(president).terminate();
            assertThat(cluster.node(president).exitCode(Duration.ofSeconds(10))).isZero();
            writer.awaitMore(20);
            assertThat(cluster.president()).isNotEqualTo(president);
            return writer.longestGap();
        }
    }

    /** The median of so many rounds, of which the last ones are left out once they cannot change it. */
    private static void assertMedianWithin(Duration bound, int rounds, String what, IntFunction<Duration> measured) {
        var gaps = new ArrayList<Long>();
        int good = 0;
        while (good <= rounds / 2 && gaps.size() - good <= rounds / 2) {
            var gap = measured.apply(gaps.size() + 1);
            gaps.add(gap.toMillis());
            good += gap.compareTo(bound) < 0 ? 1 : 0;
        }
        System.out.println(what + ", in ms: " + gaps);
        assertThat(good).as("rounds below %s, of %s ms", bound, gaps).isGreaterThan(rounds / 2);
    }

    @Test
    @Tag("long")
    void withoutAQuorumNothingIsDoneAndItIsSaid() {
        var last = cluster.followers().getFirst();
        cluster.nodes().stream().filter(node -> node != last).forEach(InstanceProcess::kill);
        Await.until("it notices", Duration.ofSeconds(10), () -> !last.isReady());

        long start = System.nanoTime();
        var refused = last.put("/v1/locks/nothing/holds/a1", TAKE);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(6));
        assertThat(refused.status()).as(refused.body()).isEqualTo(503);
        assertThat(refused.problem()).isEqualTo("no-quorum");
        assertThat(last.get("/v1/locks/nothing").problem()).isEqualTo("no-quorum");

        assertThat(last.statusOf("/actuator/health/liveness")).isEqualTo(200);
        assertThat(last.get("/v1/cluster").json().path("president").isNull()).isTrue();
        assertThat(last.get("/v1/locks/nothing?consistency=local").status()).isEqualTo(200);

        cluster.start();
        assertThat(last.get("/v1/locks/nothing").json().path("holders").isEmpty()).isTrue();
        assertThat(last.get("/v1/locks/nothing/holds/a1").status()).isEqualTo(404);
    }

    @Test
    @Tag("long")
    void aNodeThatLeavesWithoutAQuorumAnswersItsRequestsFirst() {
        var last = cluster.followers().getFirst();
        last.put("/v1/locks/busy/holds/a1", TAKE);
        var waiting = inThread(() -> last.put("/v1/locks/busy/holds/b1", "{\"ttl\":\"10m\",\"wait\":\"9s\"}"));
        Await.until("it waits", Duration.ofSeconds(10), () -> last.get("/v1/locks/busy").body().contains("b1"));
        cluster.nodes().stream().filter(node -> node != last).forEach(InstanceProcess::kill);
        var asking = inThread(() -> last.put("/v1/locks/free/holds/a1", TAKE));
        Await.until("it has arrived", Duration.ofSeconds(4), () -> last.meter("synod_requests_pending") > 0);

        last.terminate();

        assertThat(asking.join().problem()).isIn("no-quorum", "unknown-outcome");
        assertThat(waiting.join().status()).isIn(503, 504);
        assertThat(last.exitCode(Duration.ofSeconds(10))).isZero();
    }

    private static CompletableFuture<Reply> inThread(Supplier<Reply> request) {
        return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
    }

    @Test
    @Tag("long")
    void anOutcomeThatIsUnknownIsSettledByTheSameRequest() {
        var president = cluster.node(cluster.president());
        var followers = cluster.followers();
        followers.forEach(InstanceProcess::pause);
        Reply unknown;
        try {
            unknown = president.put("/v1/locks/unknown/holds/a1", TAKE);
        } finally {
            followers.forEach(InstanceProcess::resume);
        }
        assertThat(unknown.status()).as(unknown.body()).isEqualTo(504);
        assertThat(unknown.problem()).isEqualTo("unknown-outcome");

        cluster.start();
        var settled = president.put("/v1/locks/unknown/holds/a1", TAKE);
        assertThat(settled.status()).as(settled.body()).isEqualTo(200);
        assertThat(president.get("/v1/locks/unknown").number("fencingToken")).isEqualTo(settled.number("fencingToken"));
        assertThat(president.get("/v1/locks/unknown").json().path("holders")).hasSize(1);
    }

    @Test
    @Tag("long")
    void aPeerOfAnotherClusterIsRefusedAndLoggedOnce() {
        int foreignPort = Ports.free();
        var members = "1=127.0.0.1:" + cluster.peerPortOf(1) + ",2=127.0.0.1:" + foreignPort
                + ",3=127.0.0.1:" + Ports.free();
        try (var foreign = new InstanceProcess(
                cluster.directory().resolve("foreign.log"),
                Ports.free(),
                List.of(
                        "--server.port=" + Ports.free(),
                        "--synod.node.data-dir=" + cluster.directory().resolve("data-foreign"),
                        "--synod.cluster.id=foreign",
                        "--synod.node.id=2",
                        "--synod.cluster.members=" + members))) {
            foreign.start();
            Await.until("refused", ClusterOfProcesses.START, () -> refusals(cluster.node(1).output()) > 0);
            Await.until("told why", ClusterOfProcesses.START, () -> refusals(foreign.output()) > 0);
            // It calls again and again, so that a second line would come within a few writes' time.
            try (var writer = new Writer("foreign-", List.copyOf(cluster.nodes()))) {
                writer.awaitMore(200);
            }

            assertThat(refusals(cluster.node(1).output())).isEqualTo(1);
            assertThat(refusals(foreign.output())).isEqualTo(1);
        }
    }

    private static long refusals(String output) {
        return output.lines().filter(line -> line.contains("belongs to cluster")).count();
    }
}

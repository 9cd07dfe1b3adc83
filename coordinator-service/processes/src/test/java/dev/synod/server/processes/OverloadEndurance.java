package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three nodes of 256 MB heap are offered three times the events that they take, and then with thousands of idle
 * connections and half requests besides. Run by {@code scripts/endure overload}.
 *
 * <p>The JVMs get faster for minutes, and a shared machine may get twice as slow within one. So a minute of overload is
 * compared with the best load just before and just after it, and the lower of the two counts. That would hide a loss
 * that lasts, so the best load at the end must also be half of the first. Short turns of overload and of the best load
 * are more exact, but they end before the time limit of the half requests.
 */
class OverloadEndurance {

    private static final Duration LASTS = Duration.ofSeconds(Integer.getInteger("endure.seconds", 60));
    private static final int CONNECTIONS = 1_200;
    private static final int MORE_CONNECTIONS = 5_000;
    private static final int KEEPERS = 20;
    private static final int TURNS = 8;
    private static final Duration TURN = Duration.ofSeconds(4);
    private static final Duration BASELINE_LASTS = Duration.ofSeconds(10);
    private static final byte[] HALF =
            "POST /v1/topics/t/events HTTP/1.1\r\nHost: loc".getBytes(StandardCharsets.US_ASCII);

    @Test
    @Timeout(900)
    void leavesTheClusterDoingWhatItCan() throws Exception {
        try (var cluster = new ClusterOfProcesses("overload", 3).start()) {
            var ports = IntStream.rangeClosed(1, 3).map(id -> cluster.node(id).port()).boxed().toList();
            var target = EventLoad.open(ports, 50);
            EventLoad.run(target, 48, 1e9, Duration.ofSeconds(15)); // until the code is compiled
            double best = 0;
            int bestClients = 0;
            for (int clients : List.of(16, 48, 96, 192)) {
                var outcome = EventLoad.run(target, clients, 1e9, Duration.ofSeconds(8));
                System.out.println(clients + " clients, one event after the other: " + outcome);
                if (outcome.goodput() > best) {
                    best = outcome.goodput();
                    bestClients = clients;
                }
            }
            double half = best / 2;
            int president = cluster.president();
            long memoryBefore = memory(cluster);
            var kept = new Keepers(ports);
            double before = EventLoad.run(target, bestClients, 1e9, BASELINE_LASTS).goodput();
            var overload = overload(target, 3 * before, 0, LASTS);
            System.out.printf("%.0f events/s offered: %s%n", 3 * before, overload);
            long memoryBetween = memory(cluster);
            double between = EventLoad.run(target, bestClients, 1e9, BASELINE_LASTS).goodput();
            var crowded = overload(target, 3 * between, MORE_CONNECTIONS, LASTS);
            System.out.printf("%.0f offered, with %d more connections: %s%n", 3 * between, MORE_CONNECTIONS, crowded);
            long memoryAfter = memory(cluster);
            System.out.printf("MiB of the largest node: %d before, %d between, %d after%n",
                    memoryBefore >> 20, memoryBetween >> 20, memoryAfter >> 20);
            double last = EventLoad.run(target, bestClients, 1e9, BASELINE_LASTS).goodput();
            System.out.printf("events/s at best: %.0f before, %.0f between, %.0f after%n", before, between, last);
            var shares = sharesInTurns(target, bestClients);
            var lost = kept.end();
            int after = cluster.president();
            System.out.printf("president before %d, after %d; sessions lost: %s%n", president, after, lost);
            assertThat(lost).isEmpty();
            assertThat(after).isEqualTo(president);
            assertThat(memoryAfter).isLessThan(memoryBefore * 5 / 4);
            assertThat(shares).allSatisfy(share -> assertThat(share).isGreaterThan(0.8));
            assertThat(List.of(before, between, last)).allSatisfy(rate -> assertThat(rate).isGreaterThan(half));
            assertThat(overload.goodput()).isGreaterThan(0.8 * Math.min(before, between));
            assertThat(crowded.goodput()).isGreaterThan(0.8 * Math.min(between, last));
            for (var outcome : List.of(overload, crowded)) {
                assertThat(outcome.goodput()).isGreaterThan(half);
                assertThat(outcome.refused().within(0.5)).isLessThan(50);
                assertThat(outcome.refused().within(0.99)).isLessThan(250);
            }
        }
    }

    /** What the cluster does under overload, without and with more connections, as shares of its best. */
    private static List<Double> sharesInTurns(EventLoad.Target target, int bestClients) throws IOException {
        double best = 0;
        double overloaded = 0;
        double crowded = 0;
        for (int turn = 0; turn < TURNS; turn++) {
            double rate = EventLoad.run(target, bestClients, 1e9, TURN).goodput();
            assertThat(rate).isPositive();
            best += rate;
            overloaded += overload(target, 3 * rate, 0, TURN).goodput();
            crowded += overload(target, 3 * rate, MORE_CONNECTIONS, TURN).goodput();
        }
        System.out.printf("in turns: %.0f events/s at best, %.0f %% of it under overload, %.0f %% with %d more%n",
                best / TURNS, 100 * overloaded / best, 100 * crowded / best, MORE_CONNECTIONS);
        return List.of(overloaded / best, crowded / best);
    }

    /** Offers {@code rate} events a second, while {@code more} connections are idle or have half a request. */
    private static EventLoad.Outcome overload(EventLoad.Target target, double rate, int more, Duration lasts)
            throws IOException {
        var idle = new ArrayList<Socket>();
        try {
            for (int i = 0; i < more; i++) {
                var socket = new Socket(InetAddress.getLoopbackAddress(), target.ports().get(i % 3));
                idle.add(socket);
                socket.getOutputStream().write(i % 2 == 0 ? HALF : new byte[0]);
            }
            return EventLoad.run(target, CONNECTIONS, rate, lasts);
        } finally {
            for (var socket : idle) {
                socket.close();
            }
        }
    }

    /** The resident bytes of the largest node. */
    private static long memory(ClusterOfProcesses cluster) {
        return IntStream.rangeClosed(1, 3).mapToLong(id -> cluster.node(id).residentBytes()).max().orElseThrow();
    }

    /** Sessions that are kept alive as a client does it: every third of their time to live. */
    private static final class Keepers {

        private final ConcurrentLinkedQueue<String> lost = new ConcurrentLinkedQueue<>();
        private final List<Thread> threads = new ArrayList<>();
        private volatile boolean ended;

        Keepers(List<Integer> ports) throws IOException {
            for (int i = 0; i < KEEPERS; i++) {
                var client = new LeanClient(ports.get(i % ports.size()));
                var opened = client.call("POST", "/v1/sessions", "{\"process\":\"kept\",\"ttl\":\"10s\"}");
                var session = opened.body().replaceAll("(?s).*?\"id\":\"([^\"]+)\".*", "$1");
                threads.add(Thread.ofPlatform().daemon().start(() -> keep(client, session)));
            }
        }

        private void keep(LeanClient client, String session) {
            while (!ended) {
                try {
                    int status = client.call("POST", "/v1/sessions/" + session + "/keep-alive", "").status();
                    if (status == 404 || status == 410) {
                        lost.add(session);
                        return;
                    }
                    LockSupport.parkNanos(Duration.ofMillis(status == 200 ? 3_000 : 200).toNanos());
                } catch (IOException broken) {
                    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                }
            }
            client.close();
        }

        /** Ends them, and returns those that had expired. */
        List<String> end() throws InterruptedException {
            ended = true;
            for (var thread : threads) {
                thread.join();
            }
            return List.copyOf(lost);
        }
    }
}

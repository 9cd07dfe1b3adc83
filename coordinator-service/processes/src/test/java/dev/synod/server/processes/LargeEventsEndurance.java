package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * 48 clients publish events of a megabyte together, and presidents are killed: a write is answered again soon. Run by
 * {@code scripts/endure publishers}.
 */
class LargeEventsEndurance {

    private static final int PUBLISHERS = 48;
    private static final int KILLS = Integer.getInteger("endure.kills", 10);
    private static final long WITHIN_MILLIS = 2_000;
    private static final String DATA = "x".repeat(250_000);

    private final AtomicLong published = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong lastAnswer = new AtomicLong();
    private volatile boolean ended;

    @Test
    @Timeout(1_200)
    void aWriteIsAnsweredSoonAfterEachKill() throws Exception {
        var gaps = new ArrayList<Long>();
        try (var cluster = new ClusterOfProcesses("publishers", 3).start()) {
            var clients = new ArrayList<Thread>();
            for (int client = 0; client < PUBLISHERS; client++) {
                int number = client;
                clients.add(Thread.ofPlatform().daemon().start(() -> publish(cluster, number)));
            }
            for (int node = 1; node <= 3; node++) {
                int id = node;
                clients.add(Thread.ofPlatform().daemon().start(() -> lock(cluster.node(id))));
            }
            for (int kill = 1; kill <= KILLS; kill++) {
                awaitPublished(20);
                var president = cluster.node(cluster.president());
                president.killAtOnce();
                long at = System.nanoTime();
                gaps.add(untilAnswered(at));
                president.kill();
                cluster.start();
            }
            awaitPublished(20);
            cluster.nodes().forEach(InstanceProcess::killAtOnce);
            cluster.nodes().forEach(InstanceProcess::kill);
            cluster.start();
            long fromReady = untilAnswered(System.nanoTime());
            ended = true;
            for (var client : clients) {
                client.join();
            }
            System.out.printf("%d publishers of 1 MB: %d MB published, %d requests refused%n", PUBLISHERS,
                    published.get(), refused.get());
            System.out.printf("kill of the president to the next answered write, of %d: %s ms%n", KILLS, gaps);
            System.out.printf("readiness of all three, after all were killed, to the next answered write: %d ms%n",
                    fromReady);
            assertThat(Collections.max(gaps)).isLessThan(WITHIN_MILLIS);
            assertThat(fromReady).isLessThan(WITHIN_MILLIS);
        }
    }

    private void awaitPublished(int more) {
        long before = published.get();
        Await.until("more is published", Duration.ofSeconds(60), () -> published.get() >= before + more);
    }

    private long untilAnswered(long at) {
        Await.until("a write is answered again", Duration.ofSeconds(60), () -> lastAnswer.get() - at > 0);
        return (System.nanoTime() - at) / 1_000_000;
    }

    /** Publishes a megabyte at once, again and again, at one node after the other. */
    private void publish(ClusterOfProcesses cluster, int number) {
        int turn = number;
        while (!ended) {
            try (var client = new LeanClient(cluster.node(1 + turn++ % 3).port())) {
                var opened = client.call("POST", "/v1/sessions", "{\"process\":\"p" + number + "\",\"ttl\":\"5m\"}");
                if (opened.status() != 201) {
                    LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                    continue;
                }
                var session = opened.body().replaceAll("(?s).*\"id\":\"([^\"]+)\".*", "$1");
                var event = "{\"session\":\"" + session + "\",\"type\":\"large\",\"data\":\"" + DATA + "\"}";
                var body = "[" + String.join(",", List.of(event, event, event, event)) + "]";
                int status = 201;
                while (!ended && status != 404 && status != 410) {
                    status = client.call("POST", "/v1/topics/large-" + number % 8 + "/events", body).status();
                    (status == 201 ? published : refused).incrementAndGet();
                }
            } catch (IOException killed) {
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        }
    }

    /** Takes and releases a lock, again and again. */
    private void lock(InstanceProcess node) {
        while (!ended) {
            try (var client = new LeanClient(node.port())) {
                while (!ended) {
                    long asked = System.nanoTime();
                    var path = "/v1/locks/probe-" + node.port() + "/holds/h";
                    if (client.call("PUT", path, "{\"ttl\":\"10s\"}").status() == 200) {
                        lastAnswer.accumulateAndGet(asked, Math::max);
                        client.call("DELETE", path, "");
                    }
                }
            } catch (IOException killed) {
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        }
    }
}

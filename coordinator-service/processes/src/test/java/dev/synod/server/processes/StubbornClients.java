package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that take and give back one lock each, and send a request that failed again, with the same id, to the next
 * node, until it is answered well. Each checks that its lock is its own throughout, and that its tokens grow.
 */
final class StubbornClients implements AutoCloseable {

    /** What answers at all answers within: a request has 5 s, and no more than all nodes are asked twice. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(5);

    private final List<Integer> ports;
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong sentAgain = new AtomicLong();
    private final AtomicLong longest = new AtomicLong();
    private final AtomicReference<Optional<Throwable>> failure = new AtomicReference<>(Optional.empty());
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean ended;

    /** Begins. */
    StubbornClients(List<Integer> ports, int clients) {
        this.ports = ports;
        for (int client = 0; client < clients; client++) {
            int number = client;
            threads.add(Thread.ofPlatform().daemon().start(() -> run(number)));
        }
    }

    private void run(int number) {
        try {
            long newest = 0;
            var line = new Line(number);
            for (long cycle = 0; !ended; cycle++) {
                var hold = "/v1/locks/stubborn-" + number + "/holds/h" + cycle;
                long token = line.settle("PUT", hold, "{\"ttl\":\"60s\",\"wait\":\"0s\"}", 200)
                        .number("fencingToken");
                assertThat(token).isGreaterThan(newest);
                newest = token;
                line.settle("DELETE", hold, "", 204);
            }
        } catch (Throwable broken) {
            failure.compareAndSet(Optional.empty(), Optional.of(broken));
        }
    }

    /** One client's way to the cluster: the node that answered last, and the next one where it does not. */
    private final class Line {

        private int turn;
        private LeanClient client;

        Line(int turn) {
            this.turn = turn;
            client = new LeanClient(ports.get(turn % ports.size()));
        }

        LeanClient.Answer settle(String method, String path, String body, int good) {
            long begun = System.nanoTime();
            while (true) {
                var answer = ask(method, path, body);
                long took = System.nanoTime() - begun;
                if (answer.filter(it -> it.status() == good).isPresent()) {
                    commands.incrementAndGet();
                    longest.accumulateAndGet(took, Math::max);
                    return answer.get();
                }
                // A refusal is final: only what a 5xx or a silence leaves open is asked again.
                assertThat(answer.filter(it -> it.status() < 500)).as(method + " " + path).isEmpty();
                assertThat(Duration.ofNanos(took)).as(method + " " + path).isLessThan(PATIENCE);
                sentAgain.incrementAndGet();
                next();
            }
        }

        private Optional<LeanClient.Answer> ask(String method, String path, String body) {
            try {
                return Optional.of(client.call(method, path, body));
            } catch (IOException silent) {
                return Optional.empty();
            }
        }

        private void next() {
            client.close();
            turn++;
            client = new LeanClient(ports.get(turn % ports.size()));
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Requests that were answered well. */
    long commands() {
        return commands.get();
    }

    /** How often one was asked again. */
    long sentAgain() {
        return sentAgain.get();
    }

    /** From a request's first sending to its good answer, at most, since the last call. */
    Duration longestRequest() {
        return Duration.ofNanos(longest.getAndSet(0));
    }

    /** Waits for so many more good answers. */
    void awaitMore(long more) {
        long before = commands();
        Await.until(more + " more answers", ClusterOfProcesses.START, () -> {
            failure.get().ifPresent(broken -> {
                throw new AssertionError("a request was not settled", broken);
            });
            return commands() >= before + more;
        });
    }

    /** Ends them all; throws what one of them met. */
    @Override
    public void close() {
        ended = true;
        threads.forEach(thread -> {
            try {
                thread.join(PATIENCE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        failure.get().ifPresent(broken -> {
            throw new AssertionError("a request was not settled", broken);
        });
    }
}

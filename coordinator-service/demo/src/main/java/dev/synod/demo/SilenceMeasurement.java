package dev.synod.demo;

import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how long a cluster cannot write after its president was killed: from the kill to the next answered write on
 * the slowest survivor.
 */
final class SilenceMeasurement {

    private static final Duration ENOUGH = Duration.ofSeconds(30);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(10);

    private SilenceMeasurement() {}

    /**
     * Kills the president and sends writes to the survivors.
     *
     * @param lock prefix of unused lock names; each survivor gets its own lock
     */
    static Duration after(DemoNode president, List<DemoNode> survivors, String lock)
            throws IOException, DemoFailedException {
        var killed = System.nanoTime();
        president.kill();
        var answers = survivors.stream()
                .map(node -> CompletableFuture.supplyAsync(
                        () -> answered(node.instance(), lock + "-" + node.id(), killed), Thread::startVirtualThread))
                .toList();
        var slowest = Duration.ZERO;
        for (var answer : answers) {
            var gap = joined(answer)
                    .orElseThrow(() -> new DemoFailedException(
                            "a survivor answered no write after the kill within " + ENOUGH.toSeconds() + " s"));
            slowest = gap.compareTo(slowest) > 0 ? gap : slowest;
        }
        return slowest;
    }

    private static Optional<Duration> joined(CompletableFuture<Optional<Duration>> answer) throws IOException {
        try {
            return answer.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Repeats the same request until it is answered, like any client. Empty if it never was. */
    private static Optional<Duration> answered(InstanceClient instance, String lock, long killed) {
        while (System.nanoTime() - killed < ENOUGH.toNanos()) {
            try {
                if (instance.put("/v1/locks/" + lock + "/holds/demo", Map.of("ttl", "10s"), ENOUGH).ok()) {
                    return Optional.of(Duration.ofNanos(System.nanoTime() - killed));
                }
            } catch (IOException unanswered) {
                // The connection may have been to the killed node. The next attempt opens a new one.
            }
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
        }
        return Optional.empty();
    }
}

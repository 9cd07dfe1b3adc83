package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A request that is sent again each second while its reply is overdue, since a load balancer may have given it to a
 * frozen node. The earlier copies go on, since their node may only be slow (Dean and Barroso, "The Tail at Scale").
 */
@FunctionalInterface
interface HedgedRequest {

    Duration BETWEEN_COPIES = Duration.ofSeconds(1);

    /** Sends one copy. It must do no harm if that arrives late. */
    HttpReply send(Duration wait, Duration within) throws IOException;

    /**
     * Returns the reply of the copy that ends first, or throws its failure.
     *
     * @param wait how long the first copy may wait for a change; the others do not wait
     * @param within the time for all copies together, including the wait
     */
    static HttpReply firstReply(Duration wait, Duration within, HedgedRequest request) throws IOException {
        long start = System.nanoTime();
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var copies = new ExecutorCompletionService<HttpReply>(threads);
            var unused = copies.submit(() -> request.send(wait, within));
            var ended = copies.poll(wait.plus(BETWEEN_COPIES).toNanos(), TimeUnit.NANOSECONDS);
            while (ended == null) {
                var left = within.minusNanos(System.nanoTime() - start);
                if (!left.isPositive()) {
                    throw new IOException("no instance answered in time");
                }
                unused = copies.submit(() -> request.send(Duration.ZERO, left));
                ended = copies.poll(BETWEEN_COPIES.toNanos(), TimeUnit.NANOSECONDS);
            }
            return ended.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for an answer");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException unanswered) {
                throw unanswered;
            }
            throw failed.getCause() instanceof RuntimeException other ? other : new IllegalStateException(failed);
        } finally {
            threads.shutdownNow();
        }
    }
}

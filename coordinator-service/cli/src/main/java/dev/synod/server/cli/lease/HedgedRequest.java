package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A request that is sent again and again while its reply is overdue, since a load balancer may have given it to a
 * frozen node. The earlier copies go on, since their node may only be slow (Dean and Barroso, "The Tail at Scale").
 */
@FunctionalInterface
interface HedgedRequest {

    /** Each copy may go to the frozen node again. With five, most leads were lost within a minute. */
    int MOST_COPIES = 16;

    Duration LEAST_BETWEEN_COPIES = Duration.ofMillis(250);

    /** Sends one copy. It must do no harm if that arrives late. */
    HttpReply send(Duration wait, Duration within) throws IOException;

    /**
     * Returns the first reply that settles the request. If all copies that were sent fail, the last failure counts.
     *
     * @param wait how long the first copy may wait for a change; the others do not wait
     * @param within the time for all copies together, including the wait
     */
    static HttpReply firstReply(Duration wait, Duration within, HedgedRequest request) throws IOException {
        long end = System.nanoTime() + within.toNanos();
        long between = Math.max(LEAST_BETWEEN_COPIES.toNanos(), within.minus(wait).toNanos() / MOST_COPIES);
        long due = System.nanoTime() + wait.toNanos() + between;
        // With virtual threads, each command would take 0.3 s longer.
        var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
        try {
            var copies = new ExecutorCompletionService<HttpReply>(threads);
            var unused = copies.submit(() -> request.send(wait, within));
            int running = 1;
            while (true) {
                long now = System.nanoTime();
                var ended = copies.poll(Math.min(due - now, end - now), TimeUnit.NANOSECONDS);
                var left = Duration.ofNanos(end - System.nanoTime());
                if (ended != null) {
                    running--;
                    if (running == 0 || (ended.state() == Future.State.SUCCESS && settles(ended.get()))) {
                        return ended.get();
                    }
                } else if (left.isPositive()) {
                    unused = copies.submit(() -> request.send(Duration.ZERO, left));
                    running++;
                    due = System.nanoTime() + between;
                } else {
                    throw new IOException("no instance answered in time");
                }
            }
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

    /** False if another attempt may succeed. */
    static boolean settles(HttpReply reply) {
        return reply.status() != 429 && reply.status() < 500;
    }
}

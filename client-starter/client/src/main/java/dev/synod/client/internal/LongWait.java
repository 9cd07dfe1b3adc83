package dev.synod.client.internal;

import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A wait that needs several requests. It lasts through an outage. */
final class LongWait {

    /** The longest time that one request may wait. After 60 s, nginx would take the node for failed. */
    static final Duration ONE_WAIT = Duration.ofSeconds(30);

    /** A node at its limit of waiting requests answers at once. */
    private static final Duration SHORTEST_PART = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(LongWait.class);

    private LongWait() {}

    /**
     * Sends a request that waits for {@link #ONE_WAIT}. Returns empty also if that time passes without an answer, and
     * some is left for another request. An empty answer takes at least {@link #SHORTEST_PART}.
     *
     * @param what the thing that is awaited, for the log
     * @param end when the whole wait ends, in {@link Timers#nanos}
     */
    static <T> Optional<T> part(String what, Timers timers, long end, Supplier<Optional<T>> request) {
        long begin = timers.nanos();
        Optional<T> answer;
        try {
            answer = request.get();
        } catch (SynodException.Unavailable | SynodException.UnknownOutcome unanswered) {
            long now = timers.nanos();
            if (now - begin < ONE_WAIT.toNanos() || end - now <= 0 || Thread.currentThread().isInterrupted()) {
                throw unanswered;
            }
            LOG.warn("still waiting for {}: {}", what, unanswered.getMessage());
            return Optional.empty();
        }
        var rest = SHORTEST_PART.minusNanos(timers.nanos() - begin);
        if (answer.isEmpty() && !rest.isNegative()) {
            var over = new CompletableFuture<Void>();
            timers.await(over, rest, () -> over.complete(null));
        }
        return answer;
    }
}

package dev.synod.client.internal;

import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the last of a session's 1,000 holds for callers that already have a lock. Otherwise 1,000 callers could each
 * get their first lock, and then all wait for a second hold. The more locks a caller has, the more holds it may use
 * (a structured buffer pool: Merlin and Schweitzer, "Deadlock Avoidance in Store-and-Forward Networks").
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture equals only itself
final class HoldQuota {

    /** How much longer than its wait a caller waits here. A request that Synod refuses is repeated for as long. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final int UNRESERVED = 900;
    private static final int SCARCE = 920;
    private static final int WITH_ONE_LOCK = 940;
    private static final int WITH_TWO_LOCKS = 960;
    private static final int ALL = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(SessionLocks.class);

    /** The callers that wait, oldest first, by their {@link #limit}. */
    private final TreeMap<Integer, Set<CompletableFuture<Void>>> waiting = new TreeMap<>();

    private final Timers timers;
    private int taken;
    private boolean hasWarned;

    HoldQuota(Timers timers) {
        this.timers = timers;
    }

    /** A caller that has {@code depth} locks waits while the process has so many holds. */
    private static int limit(int depth) {
        return switch (depth) {
            case 0 -> UNRESERVED;
            case 1 -> WITH_ONE_LOCK;
            default -> Math.min(ALL, WITH_TWO_LOCKS + depth - 2);
        };
    }

    /**
     * Waits until the caller may have another hold. Call {@link #giveBack} when that has ended.
     *
     * @param depth how many locks the caller has
     * @return whether holds are scarce, so that this one must not wait for long in a lock's queue
     * @throws SynodException.Unavailable if no hold ends in time, or if the thread is interrupted
     */
    boolean take(int depth, Duration wait) {
        int limit = limit(depth);
        var turn = new CompletableFuture<Void>();
        synchronized (this) {
            if (taken < limit) {
                return ++taken > SCARCE;
            }
            waiting.computeIfAbsent(limit, first -> new LinkedHashSet<>()).add(turn);
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn("{}. Further calls wait until one is released", full(limit));
            }
        }
        try {
            timers.await(turn, wait.plus(PATIENCE),
                    () -> turn.completeExceptionally(new SynodException.Unavailable(full(limit))));
            return depth > 0;
        } catch (RuntimeException failed) {
            if (!remove(limit, turn)) {
                giveBack(); // its turn came at the same moment
            }
            throw failed;
        }
    }

    private static String full(int limit) {
        return "this process holds or waits for " + limit + " locks already; use fewer at once";
    }

    synchronized void giveBack() {
        var deepest = waiting.lastEntry();
        if (deepest != null && taken <= deepest.getKey()) {
            var oldest = deepest.getValue().iterator().next();
            remove(deepest.getKey(), oldest);
            oldest.complete(null);
        } else {
            taken--;
        }
    }

    private synchronized boolean remove(int limit, CompletableFuture<Void> turn) {
        var turns = waiting.get(limit);
        boolean hasWaited = turns != null && turns.remove(turn);
        waiting.remove(limit, Set.of());
        return hasWaited;
    }
}

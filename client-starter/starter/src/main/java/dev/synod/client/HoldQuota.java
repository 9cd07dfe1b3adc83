package dev.synod.client;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reserves the last of a session's 1,000 holds for callers that already have a lock. Otherwise 1,000 callers could each
 * get their first lock, and then all wait for a second hold. The more locks a caller has, the more holds it may use
 * (a structured buffer pool: Merlin and Schweitzer, "Deadlock Avoidance in Store-and-Forward Networks").
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture equals only itself
final class HoldQuota {

    /** How much longer than its wait a caller waits here. A request that Synod refuses is repeated for as long. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Callers with the same number of locks. They wait, oldest first, while the process has {@code limit} holds. */
    private record Tier(int limit, Set<CompletableFuture<Void>> waiting) {
        Tier(int limit) {
            this(limit, new LinkedHashSet<>());
        }
    }

    private final List<Tier> tiers = List.of(new Tier(900), new Tier(960), new Tier(985), new Tier(1_000));
    private final Timers timers;
    private int taken;

    HoldQuota(Timers timers) {
        this.timers = timers;
    }

    /**
     * Waits until the caller may have another hold. Call {@link #giveBack} when that has ended.
     *
     * @param depth how many locks the caller has
     * @throws SynodException.Unavailable if no hold ends in time, or if the thread is interrupted
     */
    void take(int depth, Duration wait) {
        var tier = tiers.get(Math.min(depth, tiers.size() - 1));
        var turn = new CompletableFuture<Void>();
        synchronized (this) {
            if (taken < tier.limit()) {
                taken++;
                return;
            }
            tier.waiting().add(turn);
        }
        try {
            timers.await(turn, wait.plus(PATIENCE), () -> turn.completeExceptionally(new SynodException.Unavailable(
                    "this process holds or waits for " + tier.limit() + " locks already; use fewer at once")));
        } catch (RuntimeException failed) {
            giveUp(tier, turn);
            throw failed;
        }
    }

    private synchronized void giveUp(Tier tier, CompletableFuture<Void> turn) {
        if (!tier.waiting().remove(turn)) {
            giveBack(); // its turn came at the same moment
        }
    }

    synchronized void giveBack() {
        taken--;
        for (var tier : tiers) {
            if (taken < tier.limit() && !tier.waiting().isEmpty()) {
                var oldest = tier.waiting().iterator().next();
                tier.waiting().remove(oldest);
                taken++;
                oldest.complete(null);
            }
        }
    }
}

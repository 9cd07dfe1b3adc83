package dev.synod.client.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits how many threads of this process wait in the cluster for one lock. The others wait here for a permit, oldest
 * first. Otherwise one lock could use up the session's 1,000 holds, and the node's limit of requests that wait.
 *
 * <p>All locks share the permits. A lock gets one more only if it has fewer than are still free: so one lock gets half,
 * and two get a third each (Choudhury and Hahne, "Dynamic Queue Length Thresholds for Shared-Memory Packet Switches").
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture equals only itself
final class LockQueues {

    /** Half of them are fewer than the smallest node lets wait. */
    private static final int PERMITS = 128;

    /** Each lock gets so many even if none is free, so that no thread waits for those of another lock. */
    private static final int FEWEST = 2;

    private final Timers timers;
    private final Map<String, Waiters> byLock = new HashMap<>();
    private int taken;

    LockQueues(Timers timers) {
        this.timers = timers;
    }

    private static final class Waiters {

        private final Set<CompletableFuture<Void>> waitingHere = new LinkedHashSet<>();
        private int withPermit;
    }

    /**
     * Runs the request when it has a permit. If the wait ends first, runs it without one: it has no time left to wait,
     * but only the cluster knows whether the lock is free.
     *
     * @throws dev.synod.client.SynodException.Unavailable if the thread is interrupted while it waits
     */
    <T> T inTurn(String lock, Duration wait, Supplier<T> request) {
        if (wait.isZero() || wait.isNegative()) {
            return request.get();
        }
        var turn = new CompletableFuture<Void>();
        var waiters = enter(lock, turn);
        try {
            if (!turn.isDone()) {
                timers.await(turn, wait, () -> turn.complete(null));
            }
            return request.get();
        } finally {
            leave(lock, waiters, turn);
        }
    }

    private synchronized Waiters enter(String lock, CompletableFuture<Void> turn) {
        var waiters = byLock.computeIfAbsent(lock, first -> new Waiters());
        waiters.waitingHere.add(turn);
        admit(waiters);
        return waiters;
    }

    private synchronized void leave(String lock, Waiters waiters, CompletableFuture<Void> turn) {
        if (waiters.waitingHere.remove(turn)) {
            return;
        }
        waiters.withPermit--;
        taken--;
        admit(waiters);
        if (waiters.withPermit == 0) {
            byLock.remove(lock);
        }
    }

    private void admit(Waiters waiters) {
        var oldest = waiters.waitingHere.iterator();
        while (oldest.hasNext() && waiters.withPermit < Math.max(FEWEST, PERMITS - taken)) {
            var turn = oldest.next();
            oldest.remove();
            waiters.withPermit++;
            taken++;
            turn.complete(null);
        }
    }
}

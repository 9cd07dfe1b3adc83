package dev.synod.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits how many threads of this process wait in the cluster for one lock. The others wait here for a place, oldest
 * first. Otherwise one lock could use up the session's 1,000 holds, and the node's places for requests that wait.
 *
 * <p>It is a fair semaphore for each name. The JDK's would not follow the {@link Timers} of a test.
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture equals only itself
final class LockQueues {

    /** Fewer than the smallest node lets wait. */
    private static final int PLACES = 64;

    private final Timers timers;
    private final Map<String, Waiters> byLock = new HashMap<>();

    LockQueues(Timers timers) {
        this.timers = timers;
    }

    private static final class Waiters {

        private final Set<CompletableFuture<Void>> withoutPlace = new LinkedHashSet<>();
        private int withPlace;
    }

    /**
     * Runs the request when it has a place. If the wait ends first, runs it without one: it has no time left to wait,
     * but only the cluster knows whether the lock is free.
     *
     * @throws SynodException.Unavailable if the thread is interrupted while it waits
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
        if (waiters.withPlace < PLACES) {
            waiters.withPlace++;
            turn.complete(null);
        } else {
            waiters.withoutPlace.add(turn);
        }
        return waiters;
    }

    private synchronized void leave(String lock, Waiters waiters, CompletableFuture<Void> turn) {
        if (waiters.withoutPlace.remove(turn)) {
            return;
        }
        if (!waiters.withoutPlace.isEmpty()) {
            var oldest = waiters.withoutPlace.iterator().next();
            waiters.withoutPlace.remove(oldest);
            oldest.complete(null);
        } else if (--waiters.withPlace == 0) {
            byLock.remove(lock);
        }
    }
}

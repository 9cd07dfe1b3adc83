package dev.synod.client.rest;

import dev.synod.client.SynodException;
import dev.synod.client.rest.CommandSender.Follower;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Passes a lock on between the threads of this process in one request. A hold that is behind another of this process in
 * the cluster's queue cannot be granted before that one is released. So its thread waits here, without a request, and
 * the release asks for it again. Only the cluster grants: a mistake here costs time, and nothing else.
 */
final class HandOvers {

    /** A session has fewer holds. But those that it loses are never released. */
    private static final int MOST_LOCKS = 2_000;

    private static final long HELD = Long.MIN_VALUE;
    private static final long UNKNOWN = Long.MAX_VALUE;

    /** The holds of this process that were asked for with a wait, by lock and name. */
    private final Map<String, Map<String, Place>> places = new HashMap<>();

    /** The locks that other processes want too, each with the time until which that counts. */
    private final Map<String, Long> sharedUntil = new HashMap<>();

    private final Duration longestWait;
    private final Duration sharedFor;

    /**
     * Creates it for one client.
     *
     * @param longestWait after this, a thread waits at the cluster: the hold before it may have been broken
     * @param sharedFor how long a lock counts as wanted by another process
     */
    HandOvers(Duration longestWait, Duration sharedFor) {
        this.longestWait = longestWait;
        this.sharedFor = sharedFor;
    }

    private static final class Place {

        /** That of the decree that has queued it, or {@link #HELD}, or {@link #UNKNOWN}. */
        long position = UNKNOWN;

        /** How many other holds of the lock this process had before. */
        int others;

        /** Present while its thread waits here, and no release has taken it along. */
        Optional<Follower> waiting = Optional.empty();
    }

    /** How the request for a hold goes. */
    enum Way {
        /** Another process wants the lock too. In a batch, the hold would need a second decree to wait for that. */
        ALONE,
        TOGETHER,
        /** Two holds of this process are before it. The first one's release can take it along, and is in time. */
        WITH_RELEASE
    }

    /** Notes a hold that is about to be asked for. */
    synchronized Way enter(String lock, String hold) {
        if (places.size() >= MOST_LOCKS || sharedUntil.size() >= MOST_LOCKS) {
            places.clear();
            sharedUntil.clear();
        }
        var line = places.computeIfAbsent(lock, first -> new HashMap<>(2));
        var place = new Place();
        place.others = line.size();
        line.put(hold, place);
        return isShared(lock) ? Way.ALONE : place.others >= 2 ? Way.WITH_RELEASE : Way.TOGETHER;
    }

    private boolean isShared(String lock) {
        return sharedUntil.computeIfPresent(lock, (same, end) -> end - System.nanoTime() > 0 ? end : null) != null;
    }

    /** Whether a thread of this process, or probably another process, wants the lock. */
    synchronized boolean isAwaited(String lock) {
        return places.containsKey(lock) || isShared(lock);
    }

    /** Notes the grant of an exclusive hold. Any holder before it has lost the lock. */
    synchronized void granted(String lock, String hold) {
        var line = places.getOrDefault(lock, Map.of());
        var place = line.get(hold);
        if (place != null) {
            line.values().removeIf(other -> other.position == HELD);
            place.position = HELD;
        }
    }

    /**
     * A hold that the cluster has put into a queue.
     *
     * @param position that of its decree
     * @param inQueue 1 if it is next
     * @param again the request that asks for it again, without a wait
     */
    record Queued(String lock, String hold, long position, int inQueue, ApiRequest again) {}

    /**
     * Waits until the hold before this one is released, if that is of this process.
     *
     * @return the answer to {@link Queued#again}; empty if the caller must ask
     * @throws SynodException.UnknownOutcome if the thread is interrupted
     */
    Optional<HttpAnswer> await(Queued queued, Duration left) {
        var follower = new Follower(queued.again(), new CompletableFuture<>());
        var place = beginWait(queued, follower);
        if (place.isEmpty()) {
            return Optional.empty();
        }
        try {
            try {
                return follower.answer().get(Math.min(left.toNanos(), longestWait.toNanos()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException late) {
                // A request of the caller's own could overtake the follower, which would cancel the end of its wait.
                return endWait(place.get()) ? Optional.empty() : follower.answer().get();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SynodException.UnknownOutcome("interrupted while waiting for the lock " + queued.lock());
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a follower without an answer gets an empty one", impossible);
        }
    }

    private synchronized Optional<Place> beginWait(Queued queued, Follower follower) {
        var line = places.getOrDefault(queued.lock(), Map.of());
        var place = line.get(queued.hold());
        if (queued.inQueue() > (place == null ? 0 : Math.max(place.others, line.size() - 1))) {
            sharedUntil.put(queued.lock(), System.nanoTime() + sharedFor.toNanos());
        }
        if (place == null) {
            return Optional.empty();
        }
        place.position = queued.position();
        if (line.values().stream().noneMatch(other -> other.position < place.position)) {
            return Optional.empty();
        }
        place.waiting = Optional.of(follower);
        return Optional.of(place);
    }

    private synchronized boolean endWait(Place place) {
        boolean wasWaiting = place.waiting.isPresent();
        place.waiting = Optional.empty();
        return wasWaiting;
    }

    /**
     * Forgets a hold that is released or was not granted. Returns the next one, if its thread waits here. The caller
     * must complete its answer.
     */
    synchronized Optional<Follower> leave(String lock, String hold) {
        var line = places.get(lock);
        if (line == null || line.remove(hold) == null) {
            return Optional.empty();
        }
        if (line.isEmpty()) {
            places.remove(lock);
            return Optional.empty();
        }
        var next = line.values().stream().min(Comparator.comparingLong(place -> place.position)).orElseThrow();
        var follower = next.waiting;
        next.waiting = Optional.empty();
        return follower;
    }
}

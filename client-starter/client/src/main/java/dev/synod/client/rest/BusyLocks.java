package dev.synod.client.rest;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The locks that a hold of this process has lately found taken. A mistake here costs a decree, and nothing else. */
final class BusyLocks {

    private static final int MOST = 1_000;

    private final long busyForNanos;

    /** By {@link System#nanoTime}. */
    private final Map<String, Long> busyUntil = new ConcurrentHashMap<>();

    BusyLocks(Duration busyFor) {
        busyForNanos = busyFor.toNanos();
    }

    void foundTaken(String lock) {
        if (busyUntil.size() >= MOST) {
            busyUntil.clear();
        }
        busyUntil.put(lock, System.nanoTime() + busyForNanos);
    }

    boolean has(String lock) {
        return busyUntil.computeIfPresent(lock, (same, end) -> end - System.nanoTime() > 0 ? end : null) != null;
    }
}

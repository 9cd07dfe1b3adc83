package dev.synod.bench.work;

import dev.synod.bench.load.Traffic;
import dev.synod.bench.load.Work;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** A counter in memory for each key, which loses updates unless a lock protects it. */
final class Counters {

    private final AtomicLongArray counts = new AtomicLongArray(Traffic.LAST_KEY + 1);

    /** Acquires the lock of a key, and returns what releases it. */
    interface Acquisition {
        AutoCloseable acquire(int thread, int key) throws Exception;
    }

    static Work under(Acquisition locks) {
        var counters = new Counters();
        return Work.updating(counters::total, (thread, key) -> {
            try (var _ = locks.acquire(thread, key)) {
                counters.add(key);
            }
        });
    }

    @SuppressWarnings("ThreadPriorityCheck") // a correct lock does not depend on it
    void add(int key) {
        long count = counts.get(key);
        if (key == 0) {
            Thread.yield(); // the key that threads share: a second holder gets time to come in between
        }
        counts.set(key, count + 1);
    }

    long total() {
        return IntStream.range(0, counts.length()).mapToLong(counts::get).sum();
    }
}

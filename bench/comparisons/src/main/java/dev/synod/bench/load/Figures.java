package dev.synod.bench.load;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** What the turns of one trial have shown. */
public final class Figures {

    final Samples rates = new Samples();
    final Samples latencies = new Samples();
    final Map<String, Duration> used = new LinkedHashMap<>();
    final AtomicInteger failures = new AtomicInteger();
    long lostUpdates;

    Figures() {}

    /** The calls a second of each turn. */
    public Samples rates() {
        return rates;
    }

    /** The ms of each call that succeeded. */
    public Samples latencies() {
        return latencies;
    }

    /** The µs of processor time for a call, by who has used them. Idle servers count too. */
    public Map<String, Long> microsPerCall() {
        var micros = new LinkedHashMap<String, Long>();
        used.forEach((user, time) -> micros.put(user, time.toNanos() / 1000 / Math.max(1, latencies.count())));
        return micros;
    }

    /** Also those of the warm-up. */
    public int failures() {
        return failures.get();
    }

    /** Also those of the warm-up. */
    public long lostUpdates() {
        return lostUpdates;
    }
}

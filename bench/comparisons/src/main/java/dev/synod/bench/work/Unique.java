package dev.synod.bench.work;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Names and times that no other call of this run uses. */
final class Unique {

    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final Instant FIRST_FIRING = Instant.parse("2020-01-01T00:00:00Z");

    private Unique() {}

    static String name(String prefix) {
        return prefix + "-" + NUMBERS.incrementAndGet();
    }

    /** Later than all before. */
    static Instant firing() {
        return FIRST_FIRING.plusSeconds(NUMBERS.incrementAndGet());
    }
}

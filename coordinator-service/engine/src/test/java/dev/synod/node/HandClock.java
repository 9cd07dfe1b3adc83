package dev.synod.node;

import dev.synod.node.port.NodeClock;
import java.time.Instant;
import java.util.function.LongSupplier;

/** A clock that shows what a test has set. Its wall-clock time begins at the epoch, and its clusters at slot 1. */
public record HandClock(LongSupplier monotonic, LongSupplier sinceEpoch) implements NodeClock {

    public HandClock(LongSupplier nanos) {
        this(nanos, nanos);
    }

    @Override
    public long nanos() {
        return monotonic.getAsLong();
    }

    @Override
    public Instant wall() {
        return Instant.EPOCH.plusNanos(sinceEpoch.getAsLong());
    }

    @Override
    public long wallMicros() {
        return 0;
    }
}

package dev.synod.server.wiring;

import dev.synod.node.port.NodeClock;
import java.time.Instant;

/** Reads the clocks of this machine. */
public final class MachineClock implements NodeClock {

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Instant wall() {
        return Instant.now();
    }
}

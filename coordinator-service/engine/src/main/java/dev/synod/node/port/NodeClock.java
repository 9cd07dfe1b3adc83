package dev.synod.node.port;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The clock of the node's machine. */
public interface NodeClock {

    /** The clocks of this machine. */
    NodeClock MACHINE = new NodeClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public Instant wall() {
            return Instant.now();
        }
    };

    /** Monotonic nanoseconds from an arbitrary origin. The node uses them for all timeouts. */
    long nanos();

    /** Wall-clock time. No timeout depends on it. */
    Instant wall();

    /** Microseconds since 1970. A cluster that this node founds takes them for its first position. */
    default long wallMicros() {
        return TimeUnit.MICROSECONDS.convert(Duration.between(Instant.ofEpochSecond(0), wall()));
    }
}

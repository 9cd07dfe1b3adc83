package dev.synod.node.metrics;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures how much processor time the pieces of work of one thread take. To read a thread's processor time is a system
 * call, and two for each turn were a third of all that a node made. So this class reads it seldom. A result is never
 * too low, and at most 5 ms too high.
 */
public final class CpuStopwatch {

    private static final long RESOLUTION = Duration.ofMillis(5).toNanos();

    private final LongSupplier clock;
    private final LongSupplier cpu;
    private long readAt;
    private long read;

    /**
     * @param clock the elapsed time, as {@link System#nanoTime}
     * @param cpu the processor time of the calling thread, in nanoseconds
     */
    public CpuStopwatch(LongSupplier clock, LongSupplier cpu) {
        this.clock = clock;
        this.cpu = cpu;
        readAt = clock.getAsLong() - RESOLUTION;
    }

    /** Runs the work, and returns its processor time in nanoseconds. Call this always in the same thread. */
    public long measure(Runnable work) {
        long began = clock.getAsLong();
        if (began - readAt >= RESOLUTION) {
            readAt = began;
            read = cpu.getAsLong();
        }
        work.run();
        long elapsed = clock.getAsLong() - began;
        return elapsed < RESOLUTION ? elapsed : Math.min(elapsed, cpu.getAsLong() - read);
    }
}

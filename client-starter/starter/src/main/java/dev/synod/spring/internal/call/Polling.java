package dev.synod.spring.internal.call;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets a shutdown wait for work that does not report its end. Not for applications. */
public final class Polling {

    private static final long LOOK_AGAIN_NANOS = 1_000_000;

    private Polling() {}

    /** Waits for a condition. Returns false if the patience ends first, or if the thread is interrupted. */
    public static boolean until(BooleanSupplier condition, Duration patience) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin >= patience.toNanos() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
        return true;
    }
}

package dev.synod.demo;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for a short time between two checks. */
final class ShortWait {

    private ShortWait() {}

    /** @throws InterruptedIOException if the demo is stopped during the wait */
    static void of(Duration time) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped");
        }
    }
}

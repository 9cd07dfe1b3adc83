package dev.synod.spring.database;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for what happens in real time, for as long as a busy machine needs. An exception counts as "not yet". */
final class Eventually {

    private Eventually() {}

    static void holds(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .until(condition);
    }
}

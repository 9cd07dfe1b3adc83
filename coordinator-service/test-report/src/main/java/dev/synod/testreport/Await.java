package dev.synod.testreport;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility as the tests use it: the condition is asked at once, often, and in the test's own thread. */
public final class Await {

    /** As long as a busy machine needs for anything but the start of a process. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private Await() {}

    public static void until(String what, Callable<Boolean> condition) {
        until(what, PATIENCE, condition);
    }

    public static void until(String what, Duration within, Callable<Boolean> condition) {
        polling(what, within, Duration.ofMillis(10)).until(condition);
    }

    /** For a condition that asks another process, which may be starting or away. An exception counts as "not yet". */
    public static void eventually(String what, Callable<Boolean> condition) {
        polling(what, Duration.ofSeconds(90), Duration.ofMillis(50)).ignoreExceptions().until(condition);
    }

    static ConditionFactory polling(String what, Duration within, Duration interval) {
        return Awaitility.await(what)
                .atMost(within)
                .pollDelay(Duration.ZERO)
                .pollInterval(interval)
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }
}

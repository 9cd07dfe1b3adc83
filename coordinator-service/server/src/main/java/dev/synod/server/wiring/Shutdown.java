package dev.synod.server.wiring;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Ends the process on SIGTERM, on Ctrl-C, or if the node itself wants to end.
 *
 * <p>It closes the instance in order, within a time limit, and then halts the JVM. A JVM that a signal ends reports 128
 * plus the signal's number, which tools treat as a failure. An instance that closed in order reports 0.
 */
final class Shutdown {

    /** Longer than hand-over, draining and closing together, which have their own limits. */
    private static final Duration BOUND = Duration.ofSeconds(20);

    /** The time for the last lines. If nobody reads them, writing never ends. */
    private static final Duration LAST_LINES = Duration.ofSeconds(3);

    private final AtomicBoolean underWay = new AtomicBoolean();
    private final AtomicReference<ExitStatus> reason = new AtomicReference<>(ExitStatus.WISHED);
    private final AtomicReference<ConfigurableApplicationContext> instance = new AtomicReference<>();

    /** Installs the shutdown hook, which closes the log last. */
    void takeCharge(BackgroundLog log) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> leave(log), "synod-departure"));
    }

    /** Sets what to close. Before this call there is nothing to close. */
    void of(ConfigurableApplicationContext context) {
        instance.set(context);
    }

    /** Whether the process is ending. Failures after that are a consequence, and need no report. */
    boolean underWay() {
        return underWay.get();
    }

    /** Ends the process with that status. Never returns. */
    void because(ExitStatus exit) {
        reason.set(exit);
        System.exit(exit.status());
    }

    private void leave(BackgroundLog log) {
        underWay.set(true);
        boolean isClosed = runFor(BOUND, this::close);
        printLast(() -> {
            log.close();
            if (!isClosed) {
                System.err.println(
                        "synod: closing took longer than " + BOUND.toSeconds() + " s, so the process ends now");
            }
        });
        Runtime.getRuntime().halt(reason.get().status());
    }

    /** Prints the last lines of the process, but waits only a few seconds for their reader. */
    static void printLast(Runnable lines) {
        var _ = runFor(LAST_LINES, lines);
    }

    /** Returns whether the work has ended in time. */
    private static boolean runFor(Duration time, Runnable work) {
        try {
            return Thread.ofPlatform().daemon().name("synod-closing").start(work).join(time);
        } catch (InterruptedException e) {
            // Nothing interrupts this thread. If something did, halting at once would be right.
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void close() {
        var context = instance.get();
        if (context != null) {
            context.close();
        }
    }
}

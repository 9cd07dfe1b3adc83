package dev.synod.server.wiring;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
        var closed = new CountDownLatch(1);
        Thread.ofPlatform().daemon().name("synod-closing").start(() -> {
            try {
                close();
            } finally {
                closed.countDown();
            }
        });
        try {
            if (!closed.await(BOUND.toMillis(), TimeUnit.MILLISECONDS)) {
                System.err.println(
                        "synod: closing took longer than " + BOUND.toSeconds() + " s, so the process ends now");
            }
        } catch (InterruptedException e) {
            // Nothing interrupts this thread. If something did, halting at once would be right.
            Thread.currentThread().interrupt();
        }
        log.close();
        Runtime.getRuntime().halt(reason.get().status());
    }

    private void close() {
        var context = instance.get();
        if (context != null) {
            context.close();
        }
    }
}

package dev.synod.server.cli.process;

import java.io.IOException;

/**
 * Ends this process when its parent ends.
 *
 * <p>The parent holds the other end of this process's standard input. The kernel closes that end when the parent ends,
 * even by SIGKILL. Other ways are less reliable: shutdown hooks do not run on SIGKILL, and process ids are reused.
 */
public final class ParentWatch {

    /** System property that the parent sets to end this process with standard input. It is not a setting of a node. */
    public static final String WATCH = "dev.synod.end-with-standard-input";

    private ParentWatch() {}

    /** Starts to watch standard input if the system property {@link #WATCH} is set. */
    public static void watchIfAsked() {
        if (Boolean.getBoolean(WATCH)) {
            Thread.ofPlatform().name("synod-parent").daemon().start(ParentWatch::watch);
        }
    }

    private static void watch() {
        try {
            while (System.in.read() >= 0) {
                // Only the end of the input matters, not its content.
            }
        } catch (IOException gone) {
            // Treated as the end of the input.
        }
        Thread.ofPlatform().daemon().start(() -> System.exit(0));
        endAtLast();
    }

    /** Halts the process if it has not ended in order within 10 s. */
    private static void endAtLast() {
        try {
            Thread.sleep(10_000);
        } catch (InterruptedException now) {
            // Halt at once.
        }
        Runtime.getRuntime().halt(1);
    }
}

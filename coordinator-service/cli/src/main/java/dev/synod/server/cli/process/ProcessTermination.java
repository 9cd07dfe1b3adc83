package dev.synod.server.cli.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Ends processes: sends SIGTERM, waits, then sends SIGKILL. It needs no threads, since the system may have none. */
public final class ProcessTermination {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    private static final Duration AFTER_KILL = Duration.ofSeconds(2);

    private ProcessTermination() {}

    /** Ends a program and all that it has started, and returns when they have ended. */
    public static void of(ProcessFamily family, Duration patience) {
        of(family, patience, new CompletableFuture<>());
    }

    /** The same, but sends SIGKILL earlier if {@code overdue} completes. */
    public static void of(ProcessFamily family, Duration patience, Future<?> overdue) {
        end(family::members, patience, overdue);
    }

    /** Ends all processes at once; {@code patience} is the time between SIGTERM and SIGKILL. */
    public static void ofAll(List<ProcessHandle> processes, Duration patience) {
        end(() -> ProcessFamily.alive(processes), patience, new CompletableFuture<>());
    }

    /** Sends no signal. Waits until all have ended, the time is over, or {@code overdue} completes. */
    public static void await(ProcessFamily family, Duration patience, Future<?> overdue) {
        await(family.members(), family::members, patience, overdue);
    }

    private static void end(Supplier<List<ProcessHandle>> find, Duration patience, Future<?> overdue) {
        // Must be read before the first signal: a shell that has ended no longer has descendants.
        var first = find.get();
        first.forEach(ProcessHandle::destroy);
        var left = new ArrayList<>(ProcessFamily.withDescendants(await(first, find, patience, overdue)));
        if (!left.isEmpty()) {
            left.forEach(ProcessHandle::destroyForcibly);
            // After the kills, since a running parent could start more.
            var late = find.get();
            late.forEach(ProcessHandle::destroyForcibly);
            left.addAll(late);
            await(left, List::of, AFTER_KILL, new CompletableFuture<>());
        }
    }

    /** Returns those that still run. If all have ended, it waits for what they have started meanwhile. */
    private static List<ProcessHandle> await(
            List<ProcessHandle> processes, Supplier<List<ProcessHandle>> find, Duration patience, Future<?> overdue) {
        long end = System.nanoTime() + patience.toNanos();
        var left = processes;
        while (!left.isEmpty()
                && System.nanoTime() - end < 0
                && !overdue.isDone()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            left = ProcessFamily.alive(left);
            left = left.isEmpty() ? find.get() : left;
        }
        return left;
    }
}

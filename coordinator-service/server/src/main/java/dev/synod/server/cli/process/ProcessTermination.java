package dev.synod.server.cli.process;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Ends processes: sends SIGTERM, waits, then sends SIGKILL. */
public final class ProcessTermination {

    private ProcessTermination() {}

    /** Ends a process and all its descendants, and returns when they have ended. */
    public static void of(Process process, Duration patience) {
        of(process, patience, new CompletableFuture<>());
    }

    /** The same, but sends SIGKILL earlier if {@code overdue} completes. */
    public static void of(Process process, Duration patience, CompletableFuture<?> overdue) {
        // Must be read before the first signal: a shell that has ended no longer has descendants.
        ofAll(family(process.toHandle()).toList(), patience, overdue);
    }

    /** Ends all processes at once; {@code patience} is the time between SIGTERM and SIGKILL. */
    public static void ofAll(List<ProcessHandle> processes, Duration patience) {
        ofAll(processes, patience, new CompletableFuture<>());
    }

    private static void ofAll(List<ProcessHandle> processes, Duration patience, CompletableFuture<?> overdue) {
        processes.forEach(ProcessHandle::destroy);
        try {
            await(CompletableFuture.anyOf(endOf(processes), overdue), patience);
        } finally { // the wait needs threads, and fails if the system has none left
            // They may have started others since the first signal.
            var left = processes.stream().filter(ProcessHandle::isAlive).flatMap(ProcessTermination::family).toList();
            left.forEach(ProcessHandle::destroyForcibly);
            await(endOf(left), Duration.ofSeconds(2));
        }
    }

    private static Stream<ProcessHandle> family(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants());
    }

    private static CompletableFuture<Void> endOf(List<ProcessHandle> processes) {
        return CompletableFuture.allOf(
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new));
    }

    private static void await(CompletableFuture<?> end, Duration patience) {
        try {
            end.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            // The caller goes on with those that are left.
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}

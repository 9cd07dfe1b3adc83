package dev.synod.server.cli.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Ends processes: sends SIGTERM, waits, then sends SIGKILL. */
public final class ProcessTermination {

    private ProcessTermination() {}

    /** Ends a program and all that it has started, and returns when they have ended. */
    public static void of(ProcessFamily family, Duration patience) {
        of(family, patience, new CompletableFuture<>());
    }

    /** The same, but sends SIGKILL earlier if {@code overdue} completes. */
    public static void of(ProcessFamily family, Duration patience, CompletableFuture<?> overdue) {
        end(family::members, patience, overdue);
    }

    /** Ends all processes at once; {@code patience} is the time between SIGTERM and SIGKILL. */
    public static void ofAll(List<ProcessHandle> processes, Duration patience) {
        end(() -> processes, patience, new CompletableFuture<>());
    }

    private static void end(Supplier<List<ProcessHandle>> find, Duration patience, CompletableFuture<?> overdue) {
        // Must be read before the first signal: a shell that has ended no longer has descendants.
        var first = find.get();
        first.forEach(ProcessHandle::destroy);
        try {
            await(CompletableFuture.anyOf(endOf(first), overdue), patience);
        } finally { // the wait needs threads, and fails if the system has none left
            var left = new ArrayList<>(withDescendants(first));
            left.forEach(ProcessHandle::destroyForcibly);
            // After the kills, since a running parent could start more.
            var late = find.get();
            late.forEach(ProcessHandle::destroyForcibly);
            left.addAll(late);
            await(endOf(left), Duration.ofSeconds(2));
        }
    }

    /** Those that still run, and their descendants. */
    static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
        var found = new LinkedHashSet<ProcessHandle>();
        for (var process : processes) {
            if (process.isAlive() && found.add(process)) { // each search reads all processes of the system
                process.descendants().forEach(found::add);
            }
        }
        return List.copyOf(found);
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

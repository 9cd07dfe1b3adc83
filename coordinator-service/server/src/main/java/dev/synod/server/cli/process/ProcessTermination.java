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
        // Must be read before the first signal: a shell that has ended no longer has descendants.
        ofAll(family(process.toHandle()).toList(), patience);
    }

    /** Ends all processes at once; {@code patience} is the time between SIGTERM and SIGKILL. */
    public static void ofAll(List<ProcessHandle> processes, Duration patience) {
        processes.forEach(ProcessHandle::destroy);
        if (!endWithin(processes, patience)) {
            // They may have started others since the first signal.
            var left = processes.stream().filter(ProcessHandle::isAlive).flatMap(ProcessTermination::family).toList();
            left.forEach(ProcessHandle::destroyForcibly);
            endWithin(left, Duration.ofSeconds(2));
        }
    }

    private static Stream<ProcessHandle> family(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants());
    }

    private static boolean endWithin(List<ProcessHandle> processes, Duration patience) {
        var gone = CompletableFuture.allOf(
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new));
        try {
            gone.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}

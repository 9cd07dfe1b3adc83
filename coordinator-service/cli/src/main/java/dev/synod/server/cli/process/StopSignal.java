package dev.synod.server.cli.process;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Turns SIGTERM and Ctrl-C into an interrupt of the working thread, which then cleans up and returns the exit code. */
public final class StopSignal {

    /** Longer than any clean-up takes; a supervisor usually waits 10 s or 30 s. */
    private static final long CLEAN_UP_SECONDS = 25;

    private StopSignal() {}

    /** Does the work in this thread. If a signal stops it, the process ends with the code that the work returns. */
    public static int interrupts(Callable<Integer> work) throws Exception {
        var worker = Thread.currentThread();
        var code = new CompletableFuture<Integer>();
        var hook = new Thread(() -> end(worker, code), "synod-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            code.complete(work.call());
        } finally {
            code.complete(ExitCode.STOPPED); // if the work threw; without a signal, nobody reads this
            unhook(hook);
        }
        return code.join();
    }

    /**
     * Does what must be done also after a stop, for example the release of a lock. That needs a thread of its own: the
     * interrupt may still end a request that the stopped thread sends long after it has seen the interrupt.
     */
    public static <T> T regardless(Supplier<T> cleanUp) {
        return CompletableFuture.supplyAsync(cleanUp, Thread.ofPlatform().daemon()::start).join();
    }

    private static void end(Thread worker, CompletableFuture<Integer> code) {
        worker.interrupt();
        Runtime.getRuntime().halt(within(code));
    }

    private static int within(CompletableFuture<Integer> code) {
        try {
            return code.get(CLEAN_UP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException late) {
            return ExitCode.STOPPED;
        }
    }

    private static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException stopping) {
            // The hook runs already and ends the process with the code.
        }
    }
}

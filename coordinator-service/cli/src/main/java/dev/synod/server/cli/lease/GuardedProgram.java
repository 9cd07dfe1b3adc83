package dev.synod.server.cli.lease;

import dev.synod.api.internal.host.LocalHost;
import dev.synod.server.cli.http.HttpReply.RefusedException;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.process.ProcessFamily;
import dev.synod.server.cli.process.ProcessTermination;
import dev.synod.server.cli.process.StopSignal;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program while something lasts, and ends the program if that is lost.
 *
 * @param what for messages, as in {@code lock ledger}
 * @param command the program and its arguments
 */
record GuardedProgram(String what, List<String> command, PrintWriter err) {

    /** For the help of both verbs. */
    static final String LIMITS = "These signals also go to the processes that the command has started. They miss one"
            + " whose parent has ended if it has left the session, as a daemon does, or has cleared its environment, or"
            + " if the system is not Linux. After a signal to the whole process group, the command may get SIGTERM too."
            + " If it has ended by then, its processes get SIGTERM only after 4 of the 5 s.%n%n"
            + "If synod itself is paused, or killed by another signal, the command continues to run, and another client"
            + " can take over after the TTL. Then only the fencing token prevents wrong writes. The same holds for"
            + " processes that the command leaves behind when it ends by itself; they delay the release by 1 s. The"
            + " command inherits no file descriptors above 2.";

    /** On a busy machine, it took two thirds of a second until a program had handled its signal. */
    static final Duration SHORTEST_STOP = Duration.ofSeconds(1);

    /** The most time that a program gets between SIGTERM and SIGKILL. */
    private static final Duration LONGEST_STOP = Duration.ofSeconds(5);

    /** How long a signal to this process may take to become an interrupt, on a busy machine. */
    private static final Duration UNTIL_INTERRUPT = Duration.ofSeconds(1);

    /**
     * The time between SIGTERM and SIGKILL after a loss: a sixth of the TTL, within bounds. With a TTL of 4 s or more,
     * it is over before the cluster can give the lease to another.
     */
    static Duration toStop(Duration ttl) {
        return Duration.ofMillis(Math.clamp(ttl.toMillis() / 6, SHORTEST_STOP.toMillis(), LONGEST_STOP.toMillis()));
    }

    /** The names of the machine and the process, for people who look at the session. */
    static String processName(String verb) {
        var host = LocalHost.name().orElse("somewhere").replaceAll("[^A-Za-z0-9._-]", "-");
        return verb + "." + host.substring(0, Math.min(100, host.length())) + "." + ProcessHandle.current().pid();
    }

    /**
     * Acquires the lease, runs the program to its end, and gives the lease back. Returns the exit code of the program,
     * or that of the verb if the lease was not acquired or was lost.
     *
     * @param variable has the name of the lock or election in the program's environment
     */
    int run(ProgramLease lease, Optional<Duration> wait, Map.Entry<String, String> variable) {
        try {
            var token = lease.acquire(wait);
            return token.isPresent()
                    ? run(lease, Map.ofEntries(variable, Map.entry("SYNOD_FENCING_TOKEN", token.get().toString())))
                    : leave(lease, ExitCode.NOT_ACQUIRED, lease.obstacle());
        } catch (InterruptedException stopped) {
            return leave(lease, ExitCode.STOPPED, "stopped while waiting");
        } catch (RefusedException refused) {
            return leave(lease, ExitCode.REFUSED, String.valueOf(refused.getMessage()));
        } catch (IOException unsettled) {
            return leave(lease, ExitCode.UNREACHABLE, String.valueOf(unsettled.getMessage()));
        }
    }

    /** Gives the lease back in every case: the cluster may have received a request whose answer was lost. */
    private int leave(ProgramLease lease, int code, String why) {
        tell("not acquired: " + why);
        StopSignal.regardless(lease::leave);
        return code;
    }

    private int run(ProgramLease lease, Map<String, String> variables) {
        var builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        try {
            return underLease(lease, ProcessFamily.start(builder));
        } catch (IOException cannotStart) {
            tell(String.valueOf(cannotStart.getMessage()));
            return ExitCode.NO_SUCH_COMMAND;
        } finally {
            if (!StopSignal.regardless(lease::leave)) {
                tell("the release was not confirmed: others get it after its TTL of " + lease.ttl().toSeconds() + "s");
            }
        }
    }

    private int underLease(ProgramLease lease, ProcessFamily family) {
        var running = family.program();
        var lost = new CompletableFuture<String>();
        var watcher = Thread.ofVirtual().name("synod-lease").start(() -> {
            try {
                lost.complete(lease.awaitLoss());
            } catch (InterruptedException over) {
                // The program has ended, so there is nothing to watch.
            } catch (RuntimeException | Error failure) {
                lost.complete("the renewals have failed with " + failure);
            }
        });
        try {
            CompletableFuture.anyOf(running.onExit(), lost).get();
            if (!lost.isDone() && !family.members().isEmpty()) {
                // Ctrl-C reaches the whole group: a shell may have ended before this thread is interrupted.
                lost.copy().completeOnTimeout("", UNTIL_INTERRUPT.toMillis(), TimeUnit.MILLISECONDS).get();
            }
            if (lost.isDone() && running.isAlive()) {
                tell("lost, so the command gets SIGTERM: " + lost.join());
                ProcessTermination.of(family, toStop(lease.ttl()));
                return ExitCode.LOCK_LOST;
            }
            watcher.interrupt();
            watcher.join();
            // It may be lost since the last renewal, or this process may have been paused.
            var loss = lost.isDone() ? Optional.of(lost.join()) : lease.loss();
            if (loss.isPresent()) {
                tell("the command ended with " + running.exitValue() + ", but perhaps after the loss: " + loss.get());
                ProcessTermination.of(family, toStop(lease.ttl()));
                return ExitCode.LOCK_LOST;
            }
        } catch (InterruptedException stopped) {
            stop(family, lost, toStop(lease.ttl()));
            if (lost.isDone()) {
                tell("lost while the command was being stopped: " + lost.join());
                return ExitCode.LOCK_LOST;
            }
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        } finally {
            watcher.interrupt();
        }
        return running.onExit().join().exitValue();
    }

    /** @param afterLoss the time that is left if the lease is lost meanwhile */
    private static void stop(ProcessFamily family, CompletableFuture<String> lost, Duration afterLoss) {
        var overdue = lost.thenCompose(why -> new CompletableFuture<String>()
                .completeOnTimeout(why, afterLoss.toNanos(), TimeUnit.NANOSECONDS));
        if (family.program().isAlive()) {
            ProcessTermination.of(family, LONGEST_STOP, overdue);
        } else { // so the whole group has had the signal, and a second one would cut its clean-up short
            ProcessTermination.await(family, LONGEST_STOP.minus(SHORTEST_STOP), lost);
            ProcessTermination.of(family, SHORTEST_STOP, overdue);
        }
    }

    private void tell(String message) {
        err.println("synod: " + what + ": " + message);
        err.flush();
    }
}

package dev.synod.spring.internal.job;

import dev.synod.api.DurationText;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.call.RunningCalls;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs the tasks of {@link dev.synod.spring.Jobs#once}. Each is a job with one firing. */
final class OnceTasks {

    private static final Instant FIRING = Instant.ofEpochMilli(0);

    /** A waiting call claims again, since reading the run would need a further right. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Supplier<Runs> runs;
    private final Supplier<Timers> timers;
    private final RunningCalls running;
    private final Duration wait;

    /** Each stays until its task and its caller's transaction have ended. */
    private final Set<Holder> holders = ConcurrentHashMap.newKeySet();

    private record Holder(String name, Thread thread) {}

    /** @param wait how long a call waits for the outcome of another */
    OnceTasks(Supplier<Runs> runs, Supplier<Timers> timers, RunningCalls running, Duration wait) {
        this.runs = runs;
        this.timers = timers;
        this.running = running;
        this.wait = wait;
    }

    /** Returns true if the task ran in this call, and false if it has succeeded in another. */
    boolean run(String name, Runnable task) {
        var holder = new Holder(name, Thread.currentThread());
        if (holders.contains(holder)) {
            throw cannotRun(name, "this call is inside that task, or inside the transaction that has run it, and would"
                    + " wait for itself. Call once only one time for each name there");
        }
        running.begin();
        try {
            var claim = awaitClaim(name);
            if (claim instanceof Claim.Denied denied) {
                return notMine(name, denied);
            }
            runAs(holder, claim.granted().orElseThrow(), task);
            return true;
        } finally {
            TransactionEnd.afterCompletion(status -> running.end());
        }
    }

    /** Claims the run until no other call has it, or the wait is over. */
    private Claim awaitClaim(String name) {
        var options = new ClaimOptions(name, FIRING, JobRules.MOST_ATTEMPTS, true);
        var claim = runs.get().tryClaim(options);
        long deadline = timers.get().nanos() + wait.toNanos();
        while (claim == Claim.Denied.AT_WORK && hasTime(deadline)) {
            var over = new CompletableFuture<Boolean>();
            timers.get().await(over, PAUSE, () -> over.complete(true));
            try {
                claim = runs.get().tryClaim(options);
            } catch (SynodException.Unavailable away) { // also while another thread gives the run back
                if (!hasTime(deadline)) {
                    throw away;
                }
            }
        }
        return claim;
    }

    private boolean hasTime(long deadline) {
        return deadline - timers.get().nanos() > 0;
    }

    private void runAs(Holder holder, ClaimedRun run, Runnable task) {
        holders.add(holder);
        try {
            CurrentLease.with(run, () -> {
                task.run();
                return run;
            });
            TransactionEnd.whenCommitted(run::requireValid, run::succeeded);
        } finally {
            TransactionEnd.afterCompletion(status -> {
                holders.remove(holder);
                run.abandon();
            });
        }
    }

    private boolean notMine(String name, Claim.Denied denied) {
        return switch (denied) {
            case SUCCEEDED -> false;
            case AT_WORK, BLOCKED -> throw cannotRun(name, "another call is still at work on it after "
                    + DurationText.format(wait) + ". See 'synod why job " + name + "'. If the task takes that long,"
                    + " raise synod.client.once-wait");
            case UNSUCCESSFUL -> throw cannotRun(name, "its run has ended without success, and cannot begin again. See"
                    + " 'synod why job " + name + "', and give the task another name to run it");
            case FORGOTTEN -> throw cannotRun(name, "the cluster does not know whether it has run: its job was deleted"
                    + " before it succeeded, or the cluster has had to forget the names of deleted jobs. If it has not"
                    + " run, give it another name. If that fails too, record in your own database whether it has run");
        };
    }

    private static IllegalStateException cannotRun(String name, String why) {
        return new IllegalStateException("the task " + name + " cannot run: " + why);
    }
}

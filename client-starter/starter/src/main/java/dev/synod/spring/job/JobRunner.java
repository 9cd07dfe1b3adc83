package dev.synod.spring.job;

import dev.synod.api.Run;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.spring.Jobs;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.transaction.TransactionEnd;
import java.time.Instant;
import java.util.Optional;

/** Runs the application's jobs when it asks for it. */
public final class JobRunner implements Jobs {

    /** The only firing of what runs once. */
    private static final Instant ONCE = Instant.ofEpochMilli(0);

    private final OncePerClusterGuardFactory jobs;

    public JobRunner(OncePerClusterGuardFactory jobs) {
        this.jobs = jobs;
    }

    @Override
    public void runNow(String job) {
        named(job).runNow(jobs.context().clock().instant(), new Basis.Due());
    }

    @Override
    public void runAgain(String job, Instant firing) {
        var guard = named(job);
        var stored = stored(job, firing);
        if (stored.isEmpty() && !guard.firings().has(firing)) {
            throw new IllegalArgumentException(job + " has no run for " + firing + ", and that is no firing of its"
                    + " schedule, " + guard.firings().text() + ". For one of an earlier schedule, call forceAgain");
        }
        if (stored.filter(run -> run.state() == Run.State.succeeded).isPresent()) {
            throw new IllegalStateException("the run of " + job + " for " + firing + " has succeeded. To do its"
                    + " work a second time, call forceAgain");
        }
        guard.runNow(firing, stored.<Basis>map(run -> new Basis.Repeated(run.fencingToken())).orElse(new Basis.Due()));
    }

    @Override
    public void forceAgain(String job, Instant firing) {
        var guard = named(job);
        var stored = stored(job, firing);
        guard.runNow(firing, stored.<Basis>map(run -> new Basis.Forced(run.fencingToken())).orElse(new Basis.Due()));
    }

    private Optional<Run> stored(String job, Instant firing) {
        var stored = jobs.context().runs().get().find(job, firing);
        var now = jobs.context().clock().instant();
        if (stored.isEmpty() && firing.isAfter(now)) {
            throw new IllegalArgumentException(
                    "the firing " + firing + " of " + job + " is in the future: it is " + now);
        }
        return stored;
    }

    private ScheduledRunGuard named(String job) {
        return jobs.job(job)
                .orElseThrow(() -> new IllegalArgumentException(
                        "this application has no job " + job + ". Its jobs are " + jobs.names()));
    }

    @Override
    public boolean once(String name, Runnable task) {
        var context = jobs.context();
        context.running().begin();
        try {
            var claim = context.runs().get().tryClaim(new ClaimOptions(name, ONCE, JobRules.MOST_ATTEMPTS, true));
            if (claim instanceof Claim.Denied denied) {
                requireDoneOrAtWork(name, denied);
            }
            var run = claim.granted();
            run.ifPresent(claimed -> {
                try {
                    CurrentLease.with(claimed, () -> {
                        task.run();
                        return claimed;
                    });
                    TransactionEnd.whenCommitted(claimed::requireValid, claimed::succeeded);
                } finally {
                    TransactionEnd.afterCompletion(status -> claimed.abandon());
                }
            });
            return run.isPresent();
        } finally {
            TransactionEnd.afterCompletion(status -> context.running().end());
        }
    }

    private static void requireDoneOrAtWork(String name, Claim.Denied denied) {
        var why = switch (denied) {
            case SUCCEEDED, AT_WORK, BLOCKED -> Optional.<String>empty();
            case UNSUCCESSFUL -> Optional.of("its run has ended without success, and cannot begin again. See 'synod why"
                    + " job " + name + "', and give the task another name to run it");
            case FORGOTTEN -> Optional.of("the cluster does not know whether it has run: its job was deleted before it"
                    + " succeeded, or the cluster has had to forget the names of deleted jobs. If it has not run, give"
                    + " it another name. If that fails too, record in your own database whether it has run");
        };
        if (why.isPresent()) {
            throw new IllegalStateException("the task " + name + " cannot run: " + why.get());
        }
    }
}

package dev.synod.spring.job;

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

    /** The most that the cluster allows. */
    static final int MOST_ATTEMPTS = 1_000;

    private final OncePerClusterGuardFactory jobs;

    public JobRunner(OncePerClusterGuardFactory jobs) {
        this.jobs = jobs;
    }

    @Override
    public void runNow(String job) {
        jobs.job(job)
                .orElseThrow(() -> new IllegalArgumentException(
                        "this application has no job " + job + ". Its jobs are " + jobs.names()))
                .runNow();
    }

    @Override
    public boolean once(String name, Runnable task) {
        var context = jobs.context();
        context.running().begin();
        try {
            var claim = context.runs().get().tryClaim(new ClaimOptions(name, ONCE, MOST_ATTEMPTS, true));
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

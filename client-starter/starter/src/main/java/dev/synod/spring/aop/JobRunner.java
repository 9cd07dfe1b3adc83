package dev.synod.spring.aop;

import dev.synod.client.Runs.ClaimOptions;
import dev.synod.spring.Jobs;
import dev.synod.spring.transaction.TransactionEnd;
import java.time.Instant;

/** Runs the application's jobs when it asks for it. */
public final class JobRunner implements Jobs {

    /** The only firing of what runs once. */
    private static final Instant ONCE = Instant.ofEpochMilli(0);

    /** The most that the cluster allows. */
    static final int MOST_ATTEMPTS = 1_000;

    private final SynodAdvisors advice;

    public JobRunner(SynodAdvisors advice) {
        this.advice = advice;
    }

    @Override
    public void runNow(String job) {
        advice.jobs()
                .job(job)
                .orElseThrow(() -> new IllegalArgumentException(
                        "this application has no job " + job + ". Its jobs are " + advice.jobs().names()))
                .runNow();
    }

    @Override
    public boolean once(String name, Runnable task) {
        var context = advice.jobs().context();
        context.running().begin();
        try {
            var run = context.runs().get().claim(new ClaimOptions(name, ONCE, MOST_ATTEMPTS, true));
            run.ifPresent(claimed -> {
                try {
                    CurrentLease.with(claimed, () -> {
                        task.run(); // if it throws, the run stays open until the session ends, and can be claimed again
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
}

package dev.synod.spring.job;

import dev.synod.api.Run;
import dev.synod.client.Runs.Basis;
import dev.synod.spring.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Runs the application's jobs when it asks for it. */
public final class JobRunner implements Jobs {

    private final OncePerClusterGuardFactory jobs;
    private final OnceTasks tasks;

    /** @param onceWait how long {@link #once} waits for the outcome of another call */
    public JobRunner(OncePerClusterGuardFactory jobs, Duration onceWait) {
        this.jobs = jobs;
        var context = jobs.context();
        tasks = new OnceTasks(context.runs(), context.timers(), context.running(), onceWait);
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
        return tasks.run(name, task);
    }
}

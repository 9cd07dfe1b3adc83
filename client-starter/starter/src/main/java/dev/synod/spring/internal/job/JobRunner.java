package dev.synod.spring.internal.job;

import dev.synod.api.Run;
import dev.synod.client.Runs.Basis;
import dev.synod.spring.JobDefinition;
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
        tasks = new OnceTasks(context::runs, context::timers, context.running(), onceWait);
    }

    @Override
    public void schedule(JobDefinition job, Runnable work) {
        jobs.schedule(job, work);
    }

    @Override
    public void runNow(String job) {
        named(job).runNow();
    }

    @Override
    public void runAgain(String job, Instant firing) {
        var guard = named(job);
        var stored = stored(job, firing);
        var other = guard.definition().schedule().filter(schedule -> !schedule.times().has(firing));
        if (stored.isEmpty() && other.isPresent()) {
            throw new IllegalArgumentException(job + " has no run for " + firing + ", and that is no firing of its"
                    + " schedule, " + other.get().text() + ". For one of an earlier schedule, call forceAgain");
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
        var stored = jobs.context().runs().find(job, firing);
        var now = jobs.context().now();
        if (stored.isEmpty() && firing.isAfter(now)) {
            throw new IllegalArgumentException(
                    "the firing " + firing + " of " + job + " is in the future: it is " + now);
        }
        return stored;
    }

    private ScheduledJob named(String job) {
        return jobs.job(job)
                .orElseThrow(() -> new IllegalArgumentException(
                        "this application has no job " + job + ". Its jobs are " + jobs.names()));
    }

    @Override
    public boolean once(String name, Runnable task) {
        return tasks.run(name, task);
    }
}

package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the problems of one job: it is paused, overdue, has missed firings, or a run has not succeeded. */
public record JobProblems(JobCalendar calendar, Viewer viewer) {

    /** Returns the problems of the jobs that the viewer may read. */
    public static List<Item> of(List<JobHistory> jobs, JobClock clock, Viewer viewer) {
        return jobs.stream()
                .filter(job -> viewer.mayRead(Subject.Kind.job, job.name().text()))
                .flatMap(job -> new JobProblems(clock.calendar(job), viewer).all())
                .toList();
    }

    private Stream<Item> all() {
        var pause = calendar.history().job().pause();
        if (pause.isPresent()) {
            return Stream.of(paused(pause.get()));
        }
        var missing = calendar.overdueSince().map(this::overdue).or(this::missed);
        return Stream.concat(missing.stream(), calendar.failure().map(this::failed).stream());
    }

    private JobName job() {
        return calendar.history().name();
    }

    private Item paused(PauseView pause) {
        return item(
                "job-paused",
                "Job " + job() + " has been paused for " + viewer.since(pause.at()) + ", by " + pause.by() + ": "
                        + pause.reason() + ".",
                Remedies.resume(job()));
    }

    private Item overdue(Instant since) {
        boolean isGone = calendar.history().instances() == 0;
        return item(
                "job-overdue",
                "Job " + job() + " has been overdue for " + viewer.since(since) + ": no run has begun since its"
                        + " firing at " + viewer.at(since) + (isGone ? ", and it has no instance." : "."),
                isGone ? Remedies.startOrForget(job()) : "Find out why: synod why job " + job());
    }

    private Optional<Item> missed() {
        var missed = calendar.recentlyMissed();
        return missed.stream().findFirst().map(newest -> item(
                "job-missed",
                "Job " + job() + " has missed " + TimeText.counted(missed.size(), "recent firing") + ", the last at "
                        + viewer.at(newest) + ".",
                "synod jobs " + job() + " lists them. To make one up: " + Remedies.run(job(), newest)));
    }

    private Item failed(RunView run) {
        var which = "The run of job " + job() + " for " + viewer.at(run.firing()) + " ";
        return run.state() instanceof RunView.State.Finished finished
                ? item(
                        "job-failed",
                        which + "failed at " + run.runner() + finished.detail().map(text -> ": " + text).orElse("")
                                + ".",
                        "Read the log of " + run.runner() + ". To run it again: " + Remedies.run(job(), run.firing()))
                : item(
                        "job-abandoned",
                        which + "has no result: " + run.runner() + " lost its session or gave up before reporting one.",
                        "Find out why: synod why job " + job());
    }

    private Item item(String code, String text, String remedy) {
        return new Item(
                code, Severity.warning, text, Optional.of(remedy), viewer.about(Subject.Kind.job, job().text()));
    }
}

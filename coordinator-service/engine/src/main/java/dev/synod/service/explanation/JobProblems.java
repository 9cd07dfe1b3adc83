package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the problems of jobs: one is paused, overdue, hangs or has missed firings, a run has not succeeded, or the
 * clock of an instance is wrong.
 */
public record JobProblems(JobCalendar calendar, Viewer viewer) {

    /** A clock that stays wrong has a claim refused again in this time, unless all its jobs are rarer. */
    private static final Duration CLOCK_STAYS_WRONG = Duration.ofDays(1);

    /**
     * What the replicated state knows of all jobs.
     *
     * @param withShortHistory see {@link CoordinationState#jobsWithShortHistory}
     */
    public record Facts(List<JobHistory> jobs, SessionNotes notes, List<JobName> withShortHistory) {

        /** Runs on the node's event loop. */
        public static Facts of(CoordinationState state) {
            return new Facts(JobCalendar.histories(state), SessionNotes.of(state), state.jobsWithShortHistory());
        }

        public List<HungWork> hung(Instant now) {
            return HungWork.of(jobs, notes.hung(), now);
        }
    }

    /** Returns the problems of the jobs that the viewer may read. */
    public static List<Item> of(Facts facts, JobClock clock, Viewer viewer) {
        return Stream.of(
                        facts.hung(viewer.now()).stream()
                                .map(work -> item("job-hung", work.job(), work.text(viewer), work.remedy())),
                        facts.notes().clocks().stream()
                                .filter(ahead -> ahead.at().plus(CLOCK_STAYS_WRONG).isAfter(viewer.now()))
                                .map(ahead -> clockAhead(ahead, viewer)),
                        facts.jobs().stream().flatMap(job -> new JobProblems(clock.calendar(job), viewer).all()),
                        facts.withShortHistory().stream().map(JobProblems::shortHistory))
                .flatMap(items -> items)
                .filter(item -> item.about().filter(viewer.access()::allows).isPresent())
                .toList();
    }

    private static Item clockAhead(SessionNotes.ClockAhead ahead, Viewer viewer) {
        return item(
                "clock-ahead",
                ahead.job(),
                "The clock of " + ahead.session().process() + " is " + ahead.lead() + " ahead of the cluster's: at "
                        + viewer.at(ahead.at()) + " it claimed the firing of job " + ahead.job() + " for "
                        + viewer.at(ahead.firing()) + ", and was refused.",
                "Set the clock of its machine, and restart it. If that clock is right, set the clocks of the nodes,"
                        + " or of the database.");
    }

    private static Item shortHistory(JobName job) {
        return item(
                "job-history-short",
                job,
                "The runs of other jobs fill the history, so job " + job + " keeps only its last few. Its failed and"
                        + " missed firings may be forgotten before anybody sees them.",
                "Raise the feature level to 13: synod upgrade --finish, or with a database"
                        + " synod.client.database.level=13.");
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
        return item(code, job(), text, remedy);
    }

    private static Item item(String code, JobName job, String text, String remedy) {
        var about = new Subject(Subject.Kind.job, job.text());
        return new Item(code, Severity.warning, text, Optional.of(remedy), Optional.of(about));
    }
}

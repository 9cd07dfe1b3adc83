package dev.synod.service.explanation;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Subject;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.ScheduleView.Gap;
import dev.synod.coordination.StampedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains why a job did not run, how its run ended, or why it ran more than once. */
public final class JobReasons {

    private static final String CHECK_APPLICATION =
            "Check that an instance of the application runs and has a session, and that the job's schedule is due.";

    private final JobFacts facts;
    private final JobCalendar calendar;
    private final JobHistory history;
    private final Viewer viewer;
    private final List<Reason> reasons = new ArrayList<>();

    private JobReasons(JobFacts facts, JobCalendar calendar, Viewer viewer) {
        this.facts = facts;
        this.calendar = calendar;
        this.history = facts.history();
        this.viewer = viewer;
    }

    public static Explanation explain(JobFacts facts, JobCalendar calendar, Viewer viewer) {
        var job = new JobReasons(facts, calendar, viewer);
        var answer = facts.firing().map(job::explainFiring).orElseGet(job::explainJob);
        return new Explanation(Subject.Kind.job, job.history.name().text(), answer, List.copyOf(job.reasons));
    }

    private String explainFiring(Instant due) {
        var answer = calendar.run(due)
                .map(this::explainRun)
                .or(() -> history.job().pause().filter(now -> !due.isBefore(now.at())).map(this::explainPause))
                .orElseGet(() -> explainMissing(due));
        history.waiting(due).ifPresent(this::explainWaiting);
        return answer;
    }

    private String explainJob() {
        var hung = HungWork.of(List.of(history), facts.reported(), viewer.now());
        hung.forEach(work -> reasons.add(
                new Reason("hung", work.text(viewer), Optional.of(work.remedy()), viewer.about(work.session()))));
        var obstacle = history.job().pause()
                .map(this::explainPause)
                .or(() -> calendar.overdueSince().map(due ->
                        "It has been overdue since " + viewer.at(due) + ", because " + explainCause(due) + "."));
        var newest = history.job().newest().map(this::explainRun);
        calendar.failure().filter(run -> !history.job().newest().equals(Optional.of(run))).ifPresent(this::explainRun);
        var missed = calendar.recentlyMissed();
        if (obstacle.isEmpty() && !missed.isEmpty()) {
            add(
                    "missed",
                    "It has missed " + TimeText.counted(missed.size(), "recent firing") + ". The last was at "
                            + viewer.at(missed.getFirst()) + ", because " + explainCause(missed.getFirst()) + ".",
                    makeUp(missed.getFirst()));
        }
        history.waiting().forEach(this::explainWaiting);
        return hung.stream()
                .findFirst()
                .map(work -> "It hangs in a call that began " + viewer.since(work.since()) + " ago.")
                .or(() -> obstacle)
                .or(() -> newest)
                .orElseGet(this::explainNeverRun);
    }

    private void explainWaiting(RequestView request) {
        var what = request.asked()
                .map(asked -> asked.by() + " asked at " + viewer.at(request.at()) + " for a run for "
                        + viewer.at(request.firing()) + asked.reason().map(text -> ": " + text).orElse("") + ".")
                .orElseGet(() -> "Retry " + request.retries() + " of the run for " + viewer.at(request.firing())
                        + " is due at " + viewer.at(request.notBefore()) + ".");
        var code = request.asked().isPresent() ? "requested" : "retry-waits";
        if (history.instances() == 0) {
            add(code, what + " No instance is there to begin it.", "Start an instance of its application.");
        } else {
            add(code, what + " An instance begins it unless the job is paused, or another run is in its way.");
        }
    }

    private String makeUp(Instant firing) {
        return "To make it up: " + Remedies.run(history.name(), firing);
    }

    private String explainPause(PauseView pause) {
        add(
                "paused",
                pause.by() + " paused the job at " + viewer.at(pause.at()) + ": " + pause.reason() + ". No process"
                        + " begins a run of it until it is resumed.",
                Remedies.resume(history.name()));
        return "It has been paused for " + viewer.since(pause.at()) + ", by " + pause.by() + ".";
    }

    // ---- there is a run

    private String explainRun(RunView run) {
        var due = "The run for " + viewer.at(run.firing());
        var answer = switch (run.state()) {
            case RunView.State.Claimed claimed -> running(run, due);
            case RunView.State.Finished finished -> finished(run, finished, due);
            case RunView.State.Abandoned(var position, var at) -> abandoned(run, at, due);
        };
        explainAttempts(run);
        return answer;
    }

    private String running(RunView run, String due) {
        reasons.add(new Reason(
                "running",
                due + " is in progress at " + run.runner() + " since " + viewer.at(run.claimedAt()) + ".",
                Optional.empty(),
                viewer.about(run.session())));
        return "It is running at " + run.runner() + ", for " + viewer.since(run.claimedAt()) + " now.";
    }

    private String finished(RunView run, RunView.State.Finished end, String due) {
        var detail = end.detail().map(text -> ": " + text).orElse("") + ".";
        var where = " at " + run.runner() + " at " + viewer.at(end.at());
        var ended = switch (end.verdict()) {
            case SUCCEEDED -> {
                add("succeeded", due + " succeeded" + where + detail);
                yield " succeeded ";
            }
            case FAILED -> {
                add(
                        "failed",
                        due + " failed" + where + detail,
                        "Read the log of " + run.runner() + "." + again(run));
                yield " failed ";
            }
            case SKIPPED -> {
                add(
                        "skipped",
                        due + " was skipped" + where + detail
                                + " The process had nothing to do, or was not allowed to begin.");
                yield " was skipped ";
            }
        };
        return due + ended + viewer.since(end.at()) + " ago.";
    }

    private String abandoned(RunView run, Instant at, String due) {
        var lost = due + " has no result: " + run.runner() + " lost its session or gave up at " + viewer.at(at)
                + " before it reported one.";
        if (run.attempt() < run.maxAttempts()) {
            add(
                    "abandoned",
                    lost + " It was attempt " + run.attempt() + " of " + run.maxAttempts()
                            + ", so another process may begin it again.",
                    CHECK_APPLICATION);
            return due + " was abandoned, and nobody has begun it again.";
        }
        add(
                "attempts-used-up",
                lost + " That was the last of " + TimeText.counted(run.maxAttempts(), "attempt")
                        + ", so it is not begun again.",
                "Find out why " + run.runner() + " ended or paused." + again(run));
        return due + " was abandoned, and has no attempts left.";
    }

    private String again(RunView run) {
        return history.waiting(run.firing()).isPresent()
                ? ""
                : " To run it again: " + Remedies.run(run.job(), run.firing());
    }

    private void explainAttempts(RunView run) {
        var request = history.attempts(run.firing()).flatMap(JobHistory.Attempts::begunFor);
        request.ifPresent(begun -> add(
                "began-on-request",
                "This is attempt " + run.attempt() + ". It began " + begun.asked()
                        .map(asked -> "because " + asked.by() + " asked for it at " + viewer.at(begun.at())
                                + asked.reason().map(text -> ": " + text).orElse(""))
                        .orElse("as retry " + begun.retries() + " of a run that failed") + "."));
        if (run.attempt() > 1 && request.isEmpty()) {
            var lost = facts.news().events().stream()
                    .filter(event -> event.type().equals("run.abandoned"))
                    .filter(event -> ClusterNews.change(event) instanceof EventContent.OfRun(var other)
                            && other.firing().equals(run.firing())
                            && other.attempt() < run.attempt())
                    .map(this::lostRunner)
                    .toList()
                    .reversed();
            add(
                    "began-again",
                    "It began " + run.attempt() + " times, because a process that loses its session cannot say how far"
                            + " it came" + (lost.isEmpty() ? "." : ": " + String.join(", then ", lost) + "."),
                    "Make the job repeatable, or send the fencing token with its writes.");
        }
    }

    private String lostRunner(StampedEvent event) {
        var run = ((EventContent.OfRun) ClusterNews.change(event)).run();
        return run.runner() + " lost its session at " + viewer.at(event.publishedAt());
    }

    // ---- there is none

    private String explainNeverRun() {
        calendar.next().ifPresentOrElse(
                next -> add("not-due", "Its next firing is at " + viewer.at(next) + "."),
                () -> add(
                        "never-claimed",
                        "No process has asked to run this job, or it was deleted since.",
                        CHECK_APPLICATION));
        return "It has no stored run.";
    }

    private String explainMissing(Instant due) {
        if (due.isAfter(viewer.now())) {
            add("not-due", "The firing is in the future: at " + viewer.at(due) + ".");
            return "It is not due yet.";
        }
        if (history.waiting(due).isPresent()) {
            return "It is requested, and has not begun yet.";
        }
        if (calendar.isOfEarlierSchedule(due)) {
            return explainMissed(due);
        }
        return calendar.covers(due) ? explainScheduled(due) : explainUnknown(due);
    }

    private String explainScheduled(Instant due) {
        var times = calendar.timetable().orElseThrow();
        if (!times.has(due)) {
            var schedule = history.schedule().flatMap(ScheduleView::text).orElseThrow();
            var next = Optional.of(times.next(due)).filter(firing -> !firing.equals(Instant.MAX));
            add(
                    "not-scheduled",
                    "Its schedule is '" + schedule + "'."
                            + next.map(firing -> " The firing after that time is " + firing + ".").orElse(""));
            return "It was not due then.";
        }
        if (!calendar.isLate(due)) {
            add("just-due", "The firing was due at " + viewer.at(due) + ", so an instance may still call for it.");
            return "It has not begun yet.";
        }
        return explainMissed(due);
    }

    private String explainMissed(Instant due) {
        var because = explainCause(due);
        add("missed", "Nobody has run the firing of " + viewer.at(due) + ".", makeUp(due));
        return "It did not run then, because " + because + ".";
    }

    /** Adds why a firing of the schedule was missed, and returns that as a clause. */
    private String explainCause(Instant due) {
        var gap = calendar.gap(due);
        var time = gap.map(known -> known.lasts()
                        ? " since " + viewer.at(known.from())
                        : " from " + viewer.at(known.from()) + " until " + viewer.at(known.until()))
                .orElse("");
        return switch (calendar.shownCause(due)) {
            case paused -> {
                add("was-paused", "The job was paused" + time + pauseAt(due).map(by -> ", by " + by).orElse("") + ".");
                yield "it was paused";
            }
            case turned_off -> {
                add("turned-off", "All instances with this job had its schedule turned off" + time + ".");
                yield "its schedule was turned off";
            }
            case schedule_changed -> {
                add("schedule-changed", "Instances with the earlier schedule were still in a session" + time + ".");
                yield "a deployment changed its schedule";
            }
            case no_instance -> {
                reasons.add(new Reason(
                        "no-instance",
                        "No instance with this job was in touch with Synod" + time + ".",
                        gap.filter(Gap::lasts).map(lasting -> Remedies.startOrForget(history.name())),
                        Optional.empty()));
                yield "no instance ran";
            }
            case no_majority -> {
                add("no-majority", "The cluster lost its president, and decided nothing" + time + ".");
                yield "the cluster had no majority";
            }
            case no_database -> {
                var outage = calendar.outageAt(due).orElseThrow();
                add("no-database", "The database did not answer from " + viewer.at(outage.from()) + " until "
                        + viewer.at(outage.until()) + ".");
                yield "the database did not answer";
            }
            case still_running -> {
                explainInTheWay(calendar.inProgressAt(due).orElseThrow());
                yield "another run was still in progress";
            }
            case not_claimed -> {
                add(
                        "not-claimed",
                        "An instance had a session, but none claimed the firing.",
                        "Read the instances' logs: their schedulers may have been busy, or they did not reach Synod.");
                yield "no instance asked for it";
            }
        };
    }

    /** The job has no schedule, or the firing is older than that. */
    private String explainUnknown(Instant due) {
        var pause = pauseAt(due);
        if (pause.isPresent()) {
            add("was-paused", "The job was paused then, by " + pause.get() + ".");
            return "It did not run then, because it was paused.";
        }
        var oldest = history.runs().stream().map(RunView::firing).reduce((newer, older) -> older);
        if (oldest.filter(due::isBefore).isPresent()) {
            add("no-longer-stored", "The oldest stored run is for " + viewer.at(oldest.get()) + ". It may have run.");
            return "Nobody can say any more: the run would be older than all that are stored.";
        }
        if (history.forgottenThrough().filter(newest -> !due.isAfter(newest)).isPresent()) {
            add("no-longer-stored", "The runs of that time were deleted or replaced. It may have run.");
            return "Nobody can say any more: the runs of that time are no longer stored.";
        }
        return explainUnclaimed(due);
    }

    private String explainUnclaimed(Instant due) {
        var before = calendar.inProgressAt(due);
        before.ifPresent(this::explainInTheWay);
        add("not-claimed", "No process asked to run the job for this firing.", CHECK_APPLICATION);
        return before.isPresent()
                ? "It did not run then. Another run was in progress."
                : "It did not run then: no process asked for it.";
    }

    private void explainInTheWay(RunView run) {
        reasons.add(new Reason(
                "other-run-in-progress",
                "The run for " + viewer.at(run.firing()) + " was in progress at " + run.runner() + " then"
                        + (run.endedAt().isEmpty() ? ", and still is" : "")
                        + ". If the job's runs must not overlap, other firings are skipped meanwhile.",
                Optional.of("Find out why it took so long: the log of " + run.runner() + "."),
                viewer.about(run.session())));
    }

    /** Returns who had paused the job at this time, and why. */
    private Optional<String> pauseAt(Instant due) {
        return facts.news().events().stream()
                .filter(event -> !event.publishedAt().isAfter(due))
                .filter(event -> event.type().startsWith("job."))
                .findFirst()
                .filter(event -> event.type().equals("job.paused"))
                .flatMap(ClusterNews::forcedBy);
    }

    private void add(String code, String text) {
        reasons.add(new Reason(code, text, Optional.empty(), Optional.empty()));
    }

    private void add(String code, String text, String remedy) {
        reasons.add(new Reason(code, text, Optional.of(remedy), Optional.empty()));
    }
}

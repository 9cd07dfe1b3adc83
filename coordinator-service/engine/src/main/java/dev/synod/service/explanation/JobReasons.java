package dev.synod.service.explanation;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Subject;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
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
    private final Viewer viewer;
    private final List<Reason> reasons = new ArrayList<>();

    private JobReasons(JobFacts facts, Viewer viewer) {
        this.facts = facts;
        this.viewer = viewer;
    }

    public static Explanation explain(JobFacts facts, Viewer viewer) {
        var job = new JobReasons(facts, viewer);
        var answer = job.answer();
        return new Explanation(Subject.Kind.job, facts.name().text(), answer, List.copyOf(job.reasons));
    }

    private String answer() {
        var pause = facts.pause().filter(now -> facts.firing().map(due -> !due.isBefore(now.at())).orElse(true));
        if (facts.firing().isPresent() && facts.run().isPresent()) {
            return explainRun(facts.run().get());
        }
        if (pause.isPresent()) {
            var answer = explainPause(pause.get());
            facts.run().ifPresent(this::explainRun);
            return answer;
        }
        return facts.run().map(this::explainRun).orElseGet(this::explainMissing);
    }

    private String explainPause(PauseView pause) {
        add(
                "paused",
                pause.by() + " paused the job at " + viewer.at(pause.at()) + ": " + pause.reason() + ". No process"
                        + " begins a run of it until it is resumed.",
                Remedies.resume(facts.name()));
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
                        due + " failed" + where + detail + " A run that has ended is not repeated.",
                        "Read the log of " + run.runner() + ". The next firing runs as usual.");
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
                "Find out why " + run.runner() + " ended or paused. The next firing runs as usual.");
        return due + " was abandoned, and has no attempts left.";
    }

    private void explainAttempts(RunView run) {
        if (run.attempt() > 1) {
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

    private String explainMissing() {
        if (facts.firing().isEmpty()) {
            add("never-claimed", "No process has asked to run this job, or it was deleted since.", CHECK_APPLICATION);
            return "It has no stored run.";
        }
        var due = facts.firing().get();
        if (due.isAfter(viewer.now())) {
            add("not-due", "The firing is in the future: at " + viewer.at(due) + ".");
            return "It is not due yet.";
        }
        var pause = pauseAt(due);
        if (pause.isPresent()) {
            add("was-paused", "The job was paused then, by " + pause.get() + ". Missed firings are not made up for.");
            return "It did not run then, because it was paused.";
        }
        var oldest = facts.runs().stream().map(RunView::firing).reduce((newer, older) -> older);
        if (oldest.filter(due::isBefore).isPresent()) {
            add("no-longer-stored", "The oldest stored run is for " + viewer.at(oldest.get()) + ". It may have run.");
            return "Nobody can say any more: the run would be older than all that are stored.";
        }
        if (facts.mayBeForgotten()) {
            add("no-longer-stored", "The runs of that time were deleted or replaced. It may have run.");
            return "Nobody can say any more: the runs of that time are no longer stored.";
        }
        return explainUnclaimed(due);
    }

    private String explainUnclaimed(Instant due) {
        var before = facts.runs().stream()
                .filter(run -> !run.claimedAt().isAfter(due) && ended(run).filter(end -> end.isBefore(due)).isEmpty())
                .findFirst();
        before.ifPresent(run -> reasons.add(new Reason(
                "other-run-in-progress",
                "The run for " + viewer.at(run.firing()) + " was in progress at " + run.runner() + " then"
                        + (ended(run).isEmpty() ? ", and still is" : "")
                        + ". If the job's runs must not overlap, other firings are skipped meanwhile.",
                Optional.of("Find out why it took so long: the log of " + run.runner() + "."),
                viewer.about(run.session()))));
        add("not-claimed", "No process asked to run the job for this firing.", CHECK_APPLICATION);
        return before.isPresent()
                ? "It did not run then. Another run was in progress."
                : "It did not run then: no process asked for it.";
    }

    private static Optional<Instant> ended(RunView run) {
        return switch (run.state()) {
            case RunView.State.Claimed claimed -> Optional.empty();
            case RunView.State.Finished finished -> Optional.of(finished.at());
            case RunView.State.Abandoned(var position, var at) -> Optional.of(at);
        };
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

package dev.synod.service.explanation;

import dev.synod.api.HungCalls;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A claimed run that takes far longer than its job's usual runs, or a call that its instance has reported as hung.
 *
 * @param what for people
 * @param isInterrupted whether it was timed out or aborted, and has not ended
 */
public record HungWork(JobName job, SessionId session, String what, Instant since, boolean isInterrupted) {

    /** Returns the runs of these jobs that hang, and all reported calls. */
    public static List<HungWork> of(List<JobHistory> jobs, List<SessionNotes.Hung> reported, Instant now) {
        var runs = jobs.stream()
                .flatMap(job -> hung(job, now))
                .filter(run -> reported.stream().noneMatch(call -> call.isOf(run)))
                .map(run -> new HungWork(
                        run.job(), run.session(), "the run for " + run.firing(), run.claimedAt(), false));
        var calls = reported.stream()
                .map(call -> new HungWork(call.job(), call.session(), call.what(), call.since(), call.interrupted()));
        return Stream.concat(runs, calls).toList();
    }

    /** A run that has failed is not usual: it may have hung too. */
    private static Stream<RunView> hung(JobHistory job, Instant now) {
        if (job.inProgress().isEmpty()) {
            return Stream.empty();
        }
        Duration limit = HungCalls.limit(job.runs().stream()
                .limit(JobCalendar.RECENT)
                .filter(RunView::hasSucceeded)
                .map(run -> Duration.between(run.claimedAt(), run.endedAt().orElseThrow()))
                .toList());
        return job.inProgress().stream().filter(run -> Duration.between(run.claimedAt(), now).compareTo(limit) > 0);
    }

    String text(Viewer viewer) {
        return "Job " + job + " hangs at " + session.process() + ": " + what + " has been running for "
                + viewer.since(since) + (isInterrupted ? ", and goes on although it was interrupted." : ".");
    }

    String remedy() {
        return isInterrupted
                ? "Restart " + session.process() + ". To let the job go on beside that call: synod jobs abort " + job
                        + " --force"
                : "A thread dump of " + session.process() + " shows what it waits for. To interrupt it: synod jobs"
                        + " abort " + job;
    }
}

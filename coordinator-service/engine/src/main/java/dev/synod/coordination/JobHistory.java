package dev.synod.coordination;

import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job with all that tells what became of its firings.
 *
 * @param schedule empty if no instance has declared the job
 * @param earlier the schedule that it has replaced
 * @param instances how many open sessions have declared it
 * @param isPunctual whether none of them may claim a rate's firing at any time of its period
 * @param forgottenThrough a firing up to this one may have had a run that is no longer stored
 * @param runs those that were asked for, the newest firing first
 * @param inProgress all claimed runs, the newest firing first
 * @param attempts of those among these runs that began more than once, or on request
 * @param lastSuccess the newest stored run that has succeeded
 * @param waiting the requests that nobody has claimed, the oldest firing first
 * @param changed where a run, a request or the schedule has last changed; zero while the job is paused
 */
public record JobHistory(
        JobView job,
        Optional<ScheduleView> schedule,
        Optional<Earlier> earlier,
        int instances,
        boolean isPunctual,
        Optional<Instant> forgottenThrough,
        List<RunView> runs,
        List<RunView> inProgress,
        List<Attempts> attempts,
        Optional<RunView> lastSuccess,
        List<RequestView> waiting,
        Position changed) {

    /**
     * How the stored run of a firing came about.
     *
     * @param begunFor the request for which it began, or an attempt before it that was abandoned
     * @param earlier the newest attempts before it, the oldest first
     */
    public record Attempts(Instant firing, Optional<RequestView> begunFor, List<RunView> earlier) {}

    /** A schedule that was in force until another took its place. */
    public record Earlier(ScheduleView schedule, Instant until) {}

    public JobName name() {
        return job.name();
    }

    /** Returns whether the state has anything of this job. */
    public boolean exists() {
        return job.runs() > 0 || job.pause().isPresent() || schedule.isPresent();
    }

    /** Returns it with one more time in which the job could not run. */
    public JobHistory with(ScheduleView.Gap gap) {
        var longer = schedule.map(known -> new ScheduleView(
                known.text(),
                known.position(),
                known.since(),
                Stream.concat(known.gaps().stream(), Stream.of(gap)).toList(),
                known.work()));
        return with(longer, earlier);
    }

    /** Returns it as if its schedule had never been replaced. */
    public Optional<JobHistory> withEarlierSchedule() {
        return earlier.map(replaced -> with(Optional.of(replaced.schedule()), Optional.empty()));
    }

    private JobHistory with(Optional<ScheduleView> other, Optional<Earlier> before) {
        return new JobHistory(
                job, other, before, instances, isPunctual, forgottenThrough, runs, inProgress, attempts, lastSuccess,
                waiting, changed);
    }

    public Optional<RequestView> waiting(Instant firing) {
        return waiting.stream().filter(request -> request.firing().equals(firing)).findFirst();
    }

    public Optional<Attempts> attempts(Instant firing) {
        return attempts.stream().filter(of -> of.firing().equals(firing)).findFirst();
    }
}

package dev.synod.coordination.state;

import dev.synod.coordination.JobHistory;
import dev.synod.coordination.JobMarks;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.ScheduleView.Cause;
import dev.synod.coordination.ScheduleView.Gap;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the times in which a job was turned off, or in which its schedule waited for the end of an earlier one. It only
 * reads what {@link JobMarks} have left among the schedules.
 */
record MarkedGaps(RunTable runs, RunRequests requests) {

    /** An instance declares its jobs when it has started. The deployment that turns one off has begun before. */
    private static final Duration STARTING = Duration.ofMinutes(1);

    /** No deployment keeps old and new instances side by side for longer. */
    private static final Duration DEPLOYING = Duration.ofMinutes(15);

    /** Returns the schedule of a job with these gaps too. */
    ScheduleView addTo(ScheduleView schedule, JobName job) {
        if (schedule.text().isEmpty()) {
            return schedule;
        }
        Optional<Gap> changed = mark(JobMarks.refused(job, schedule.text().get()))
                .flatMap(mark -> lived(mark, lastRunBefore(schedule, job, mark.since()), schedule.since()))
                .map(time -> new Gap(Cause.SCHEDULE_CHANGED, time.from(), schedule.since()));
        var off = stored(job.text()).stream().flatMap(own -> turnedOff(job, own));
        var gaps = Stream.of(schedule.gaps().stream(), changed.stream(), off).flatMap(some -> some).toList();
        Instant since = changed.map(Gap::from).orElse(schedule.since());
        return new ScheduleView(schedule.text(), schedule.position(), since, gaps, schedule.work());
    }

    /** Returns the schedule that this one has replaced. A pause that outlasts the change is a gap of both. */
    Optional<JobHistory.Earlier> before(ScheduleView schedule, JobName job) {
        return stored(JobMarks.earlier(job).text()).map(earlier -> {
            var gaps = Stream.of(earlier.gaps().stream(), schedule.gaps().stream(), turnedOff(job, earlier))
                    .flatMap(some -> some)
                    .toList();
            return new JobHistory.Earlier(
                    new ScheduleView(earlier.text(), earlier.position(), earlier.since(), gaps, earlier.work()),
                    schedule.since());
        });
    }

    private Optional<ScheduleView> mark(NameUse use) {
        return stored(use.name());
    }

    /** Returns a schedule without the gaps of all jobs. */
    private Optional<ScheduleView> stored(String job) {
        return Optional.ofNullable(runs.schedules().all().get(job));
    }

    private Stream<Gap> turnedOff(JobName job, ScheduleView stored) {
        return mark(JobMarks.turnedOff(job)).stream().flatMap(mark -> stored.gaps().stream()
                .filter(gap -> gap.cause() == Cause.NO_INSTANCE && !isRole(mark, stored, gap))
                .flatMap(gap -> lived(mark, gap.from(), gap.until()).stream()
                        .map(time -> new Gap(
                                Cause.TURNED_OFF, later(gap.from(), time.from().minus(STARTING)), time.until()))));
    }

    /**
     * Returns whether instances without the schedule lived beside those with it, as a web role beside a worker role.
     * The gap is then an outage of the workers. In a deployment that turns a job off, they come last and briefly.
     */
    private static boolean isRole(ScheduleView mark, ScheduleView stored, Gap gap) {
        Instant from = later(stored.since(), gap.from().minus(DEPLOYING));
        Instant until = later(from, gap.from().minus(STARTING));
        return !mark.since().isAfter(from)
                && mark.gaps().stream().noneMatch(away -> !away.from().isAfter(until) && away.until().isAfter(from));
    }

    /** Returns the newest firing that has had a run before this schedule came into force, and at least a time. */
    private Instant lastRunBefore(ScheduleView schedule, JobName job, Instant atLeast) {
        return runs.find(job).stream()
                .flatMap(entry -> entry.between(atLeast, schedule.since()).stream())
                .filter(run -> schedule.position().isAfter(firstClaim(run)))
                .map(RunView::firing)
                .findFirst()
                .orElse(atLeast);
    }

    private Position firstClaim(RunView run) {
        return requests.attempts(run.job(), run.firing())
                .flatMap(attempts -> attempts.earlier().stream().findFirst())
                .orElse(run)
                .claimed();
    }

    private record Time(Instant from, Instant until) {}

    /** Returns from the first to the last moment between two times at which a session had this mark. */
    private static Optional<Time> lived(ScheduleView mark, Instant after, Instant before) {
        Instant from = later(after, mark.since());
        Instant until = before;
        for (Gap gap : mark.gaps()) {
            from = !gap.from().isAfter(from) && gap.until().isAfter(from) ? gap.until() : from;
        }
        for (Gap gap : mark.gaps().reversed()) {
            until = gap.from().isBefore(until) && !gap.until().isBefore(until) ? gap.from() : until;
        }
        return from.isBefore(until) ? Optional.of(new Time(from, until)) : Optional.empty();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}

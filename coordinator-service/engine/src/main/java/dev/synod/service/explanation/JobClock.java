package dev.synod.service.explanation;

import dev.synod.api.Timetable;
import dev.synod.coordination.JobHistory;
import dev.synod.node.port.Outage;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;

/**
 * The wall clock, and what reads the schedules of jobs. The engine has no parser of cron expressions: the process
 * around it passes the one that the applications' schedulers use.
 */
public record JobClock(InstantSource wall, Timetable.Cron cron, Function<Instant, List<Outage>> outages)
        implements InstantSource {

    /** For a coordinator without a database. */
    public JobClock(InstantSource wall, Timetable.Cron cron) {
        this(wall, cron, now -> List.of());
    }

    @Override
    public Instant instant() {
        return wall.instant();
    }

    /** Returns what is due and missing of a job now. */
    public JobCalendar calendar(JobHistory history) {
        var now = instant();
        return new JobCalendar(history, cron, now, outages.apply(now));
    }
}

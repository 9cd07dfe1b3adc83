package dev.synod.service.explanation;

import dev.synod.api.Timetable;
import dev.synod.coordination.JobHistory;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The wall clock, and what reads the schedules of jobs. The engine has no parser of cron expressions: the process
 * around it passes the one that the applications' schedulers use.
 */
public record JobClock(InstantSource wall, Timetable.Cron cron) implements InstantSource {

    @Override
    public Instant instant() {
        return wall.instant();
    }

    /** Returns what is due and missing of a job now. */
    public JobCalendar calendar(JobHistory history) {
        return new JobCalendar(history, cron, instant());
    }
}

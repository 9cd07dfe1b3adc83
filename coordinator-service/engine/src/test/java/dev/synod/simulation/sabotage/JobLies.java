package dev.synod.simulation.sabotage;

import dev.synod.coordination.JobHistory;
import dev.synod.coordination.ScheduleView;
import dev.synod.simulation.world.Wiring;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Nodes that tell less or other than what has happened to a job. */
final class JobLies {

    private JobLies() {}

    /** Only the firings that have a run are listed. */
    static Wiring hidesMissedFirings(long seed) {
        return showing(job -> new JobHistory(
                job.job(),
                Optional.empty(),
                Optional.empty(),
                job.instances(),
                job.isPunctual(),
                job.forgottenThrough(),
                job.runs(),
                job.inProgress(),
                job.attempts(),
                job.lastSuccess(),
                job.waiting(),
                job.changed()));
    }

    /** Each missed firing is put down to a pause. */
    static Wiring blamesAPause(long seed) {
        return showing(job -> job.with(new ScheduleView.Gap(ScheduleView.Cause.PAUSED, Instant.MIN, Instant.MAX)));
    }

    private static Wiring showing(UnaryOperator<JobHistory> changed) {
        return EventLies.reading(value -> value instanceof JobHistory job ? changed.apply(job) : value);
    }
}

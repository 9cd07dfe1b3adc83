package dev.synod.coordination;

import dev.synod.coordination.name.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the instances of a job have declared, and when the job could not run.
 *
 * @param text the schedule; empty if the job only runs on request. The state does not interpret it
 * @param position where it was first declared
 * @param since wall-clock time of that decree, or of the first refusal that it ends; earlier firings were not missed
 * @param gaps the newest times in which it could not run
 * @param work as the last instances have declared it
 */
public record ScheduleView(Optional<String> text, Position position, Instant since, List<Gap> gaps, Work work) {

    /** What a run of the job does. */
    public enum Work {
        OF_ITS_FIRING,
        /** Also the work of the missed firings before it. */
        ALL_THAT_IS_LEFT
    }

    /**
     * A time in which a job could not run, by the wall clocks of decrees.
     *
     * @param until {@link Instant#MAX} if it still lasts
     */
    public record Gap(Cause cause, Instant from, Instant until) {

        public boolean lasts() {
            return until.equals(Instant.MAX);
        }
    }

    /** Why a job could not run. If several apply, the first is told. */
    public enum Cause {
        PAUSED,
        /** Only instances with the schedule turned off lived. Not stored: it follows from {@link JobMarks}. */
        TURNED_OFF,
        /** The instances with this schedule waited for the end of those with the earlier one. Not stored either. */
        SCHEDULE_CHANGED,
        NO_INSTANCE,
        NO_MAJORITY
    }
}

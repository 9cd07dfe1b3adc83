package dev.synod.coordination;

import dev.synod.coordination.name.JobName;

/**
 * The reserved names with which a session is marked as a special instance of a job. Only the service writes them.
 *
 * <p>Two of them declare a job that has no runs and is not listed. For each declared job, the state remembers when it
 * had no instance. So these tell when such a session lived, also after its end, and at every feature level from 12 on.
 */
public final class JobMarks {

    private static final String PREFIX = "synod.mark:";

    private JobMarks() {}

    /** The session has the job, with its schedule turned off. */
    public static NameUse turnedOff(JobName job) {
        return new NameUse(NameUse.Kind.UNSCHEDULED, job.behind(PREFIX + "off:"), "-");
    }

    /** The session was refused this schedule, and so skips its firings. */
    public static NameUse refused(JobName job, String schedule) {
        String kind = PREFIX + "refused:" + Integer.toHexString(schedule.hashCode()) + ":";
        return new NameUse(NameUse.Kind.UNSCHEDULED, job.behind(kind), "-");
    }

    /** The session claims the firings of a rate at their times, and not at any time of their periods. */
    public static NameUse punctual(JobName job) {
        return new NameUse(NameUse.Kind.LOCK, job.behind(PREFIX + "punctual:"), "-");
    }

    /** No session has this name. From level 13 on, the schedule that the job had before is stored under it. */
    public static JobName earlier(JobName job) {
        return new JobName(job.behind(PREFIX + "earlier:"));
    }

    public static boolean isMark(String name) {
        return name.startsWith(PREFIX);
    }
}

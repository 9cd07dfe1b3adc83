package dev.synod.coordination;

import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import java.util.Comparator;
import java.util.Optional;

/**
 * What a session means by a name. All live sessions must mean the same.
 *
 * <p>Spec: {@code Names.tla}.
 *
 * @param name of a job, an election or a lock
 * @param value for {@link Kind#SCHEDULE} the job's schedule and zone, and else the session's application
 */
public record NameUse(Kind kind, String name, String value) {

    /** The most names that one session uses. */
    public static final int MOST = 5_000;

    /** Ignores the value. */
    public static final Comparator<NameUse> BY_NAME = Comparator.comparing(NameUse::kind).thenComparing(NameUse::name);

    public NameUse {
        name = new JobName(name).text(); // elections and locks allow the same names
        Texts.check("a value", value);
    }

    /** Returns the job that this declares; empty if it only says whose name it is. */
    public Optional<JobName> declaredJob() {
        return switch (kind) {
            case SCHEDULE, UNSCHEDULED, CUMULATIVE -> Optional.of(new JobName(name));
            case JOB, ELECTION, LOCK -> Optional.empty();
        };
    }

    /** What is compared. */
    public enum Kind {
        JOB,
        ELECTION,
        LOCK,
        SCHEDULE,
        /** The session runs the job on request only. All sessions send the same value. */
        UNSCHEDULED,
        /** A run of the job also does the work of the missed firings before it. All sessions send the same value. */
        CUMULATIVE
    }

    /** The use of a name by one session. */
    public record By(SessionId session, NameUse use) {}

    /** A use that was refused, and the oldest session that uses the name with another value. */
    public record Conflict(By refused, By first) {}
}

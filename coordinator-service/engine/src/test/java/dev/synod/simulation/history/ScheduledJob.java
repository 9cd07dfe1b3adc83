package dev.synod.simulation.history;

import dev.synod.api.Timetable;
import dev.synod.coordination.name.JobName;
import dev.synod.simulation.world.SimulatedClock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The jobs of the simulated application. They fire every two seconds, until the faults end. */
public enum ScheduledJob {
    NONE(0),
    RECENT(1),
    LAST(1),
    ALL(2),
    /** The second release turns it off, and the third turns it on again. */
    TURNED_OFF(1),
    /** The second release moves it from the even seconds to the odd ones. */
    MOVED(0);

    private static final long SECOND = 1_000_000_000L;

    /** The virtual time of the last firing, in nanoseconds. */
    public static final long LAST_FIRING = 24 * SECOND;

    /** Reads the schedules of these jobs. */
    public static final Timetable.Cron CRON = text -> after -> Schedule.valueOf(text).firings().stream()
            .filter(after.toInstant()::isBefore)
            .findFirst()
            .map(firing -> firing.atZone(after.getZone()))
            .orElse(null);

    private final int retries;

    /** The seconds at which a job fires. */
    public enum Schedule {
        ODD,
        EVEN;

        public String text() {
            return "cron " + name() + " in UTC";
        }

        public List<Instant> firings() {
            return LongStream.iterate(this == ODD ? SECOND : 2 * SECOND, at -> at <= LAST_FIRING, at -> at + 2 * SECOND)
                    .mapToObj(SimulatedClock::trueTime)
                    .toList();
        }
    }

    /** What an instance runs. The one that it starts with follows from the time. */
    public enum Release {
        FIRST,
        SECOND,
        THIRD;

        public static Release at(long instant) {
            return instant < LAST_FIRING / 3 ? FIRST : instant < 2 * LAST_FIRING / 3 ? SECOND : THIRD;
        }
    }

    ScheduledJob(int retries) {
        this.retries = retries;
    }

    public static boolean isOne(JobName name) {
        return Stream.of(values()).map(ScheduledJob::job).anyMatch(name::equals);
    }

    public JobName job() {
        return new JobName(name().toLowerCase(Locale.ROOT));
    }

    /** Empty if it is turned off. */
    public Optional<Schedule> schedule(Release release) {
        return this == TURNED_OFF && release == Release.SECOND
                ? Optional.empty()
                : Optional.of(this == MOVED && release != Release.FIRST ? Schedule.ODD : Schedule.EVEN);
    }

    public Optional<String> catchUp() {
        return switch (this) {
            case NONE -> Optional.empty();
            case RECENT -> Optional.of("recent");
            case LAST -> Optional.of("last");
            case ALL, TURNED_OFF, MOVED -> Optional.of("1h");
        };
    }

    public int retries() {
        return retries;
    }
}

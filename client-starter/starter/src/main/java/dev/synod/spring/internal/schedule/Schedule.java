package dev.synod.spring.internal.schedule;

import dev.synod.api.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;

/** The times at which work is due. All instances compute the same ones, whatever their own clocks say. */
public final class Schedule {

    /** The rarest common schedules are those for leap days. */
    private static final Duration LOOK_BACK = Duration.ofDays(3_660);

    private static final Duration RECENT = Duration.ofHours(1);

    private final String text;
    private final Timetable times;

    private Schedule(String text) {
        this.text = text;
        times = Timetable.read(text, fields -> CronExpression.parse(fields)::next)
                .orElseThrow(() ->
                        new IllegalArgumentException(text + " is no schedule: a rate is from 1ms to 100 years"));
    }

    /**
     * The firings of one expression.
     *
     * @throws IllegalArgumentException if Spring cannot read it
     */
    public static Schedule cron(String expression, ZoneId zone) {
        var fields = CronExpression.parse(expression).toString().strip().replaceAll("\\s+", " ").replace('?', '*');
        var named = zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.normalized().getId();
        return new Schedule("cron " + fields.toUpperCase(Locale.ROOT) + " in " + named);
    }

    /** The multiples of the rate since 1970. */
    public static Schedule every(Duration rate) {
        return new Schedule("every " + rate);
    }

    /** The firings of all these; empty if there are none. */
    static Optional<Schedule> of(Stream<Schedule> several) {
        var joined = several.map(Schedule::text).distinct().sorted().collect(Collectors.joining("; "));
        return joined.isEmpty() ? Optional.empty() : Optional.of(new Schedule(joined));
    }

    /** The schedule with its zone, such as {@code cron 0 0 2 * * * in Europe/Berlin}. Equal texts fire alike. */
    public String text() {
        return text;
    }

    public Timetable times() {
        return times;
    }

    /** The newest firing at or before this time; the time itself if there is none. */
    public Instant newest(Instant time) {
        return times.newest(time.minus(LOOK_BACK), time, 1).stream().findFirst().orElse(time);
    }

    /**
     * Whether this time is at most an hour ago, or fewer than two firings have been due since. If a time is not recent,
     * no earlier one is.
     *
     * @param schedule empty if it is turned off
     */
    public static boolean isRecent(Optional<Schedule> schedule, Instant time, Instant now) {
        return !time.isBefore(now.minus(RECENT))
                || schedule.filter(known -> known.times.newest(time, now.minusNanos(1), 2).size() < 2).isPresent();
    }
}

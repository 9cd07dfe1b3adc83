package dev.synod.service.explanation;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes times and numbers as people say them. */
final class TimeText {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration TWO_DAYS = Duration.ofDays(2);

    private TimeText() {}

    /** Returns a duration in its largest unit, rounded down. Clocks of nodes differ, so it may be negative. */
    static String lasted(Duration duration) {
        if (duration.compareTo(Duration.ofSeconds(1)) < 0) {
            return "less than a second";
        }
        if (duration.compareTo(MINUTE) < 0) {
            return counted(duration.toSeconds(), "second");
        }
        if (duration.compareTo(HOUR) < 0) {
            return counted(duration.toMinutes(), "minute");
        }
        return duration.compareTo(TWO_DAYS) < 0
                ? counted(duration.toHours(), "hour")
                : counted(duration.toDays(), "day");
    }

    /** Returns the time of day, and the date too if it is not today. */
    static String at(Instant then, Instant now) {
        if (then.isBefore(LocalDateTime.MIN.toInstant(ZoneOffset.UTC))
                || then.isAfter(LocalDateTime.MAX.toInstant(ZoneOffset.UTC))) {
            return then.toString(); // it has no date, but a command of another node may contain it
        }
        boolean isToday = LocalDate.ofInstant(then, ZoneOffset.UTC).equals(LocalDate.ofInstant(now, ZoneOffset.UTC));
        return (isToday ? TIME : DAY).format(then);
    }

    /** Returns the number with its word, such as {@code 1 reader} or {@code 3 readers}. */
    static String counted(long number, String one) {
        return number + " " + one + (number == 1 ? "" : "s");
    }
}

package dev.synod.server.cli.output;

import java.time.Duration;
import java.time.Instant;

/** Says how long ago something was, for people: {@code 45s}, {@code 3m}, {@code 2h 5m}, {@code 4d 1h}. */
public final class Age {

    private Age() {}

    /** The time since a moment that an instance reported, by this machine's clock. */
    public static String since(Instant moment) {
        return text(Duration.between(moment, Instant.now()));
    }

    /** The same for the time until a moment. */
    public static String until(Instant moment) {
        return text(Duration.between(Instant.now(), moment));
    }

    /** Two units at most. If the other clock is ahead, the time is negative, and counts as none. */
    public static String text(Duration age) {
        if (age.isNegative()) {
            return "0s";
        }
        if (age.toDays() > 0) {
            return age.toDays() + "d" + more(age.toHoursPart(), "h");
        }
        if (age.toHours() > 0) {
            return age.toHours() + "h" + more(age.toMinutesPart(), "m");
        }
        return age.toMinutes() > 0 ? age.toMinutes() + "m" : age.toSeconds() + "s";
    }

    private static String more(int rest, String unit) {
        return rest == 0 ? "" : " " + rest + unit;
    }
}

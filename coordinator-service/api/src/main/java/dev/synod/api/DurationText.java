package dev.synod.api;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;

/** Reads and writes durations such as {@code "250ms"}, {@code "10s"} and {@code "1h"}; also reads {@code "PT10S"}. */
public final class DurationText {

    private static final int MOST_DIGITS = 18;
    private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);
    private static final String REMEDY =
            "must be a whole number with ms, s, m or h, such as \"250ms\" or \"10s\", or ISO-8601 such as \"PT10S\"";

    private DurationText() {}

    /**
     * Reads a duration.
     *
     * @throws IllegalArgumentException if the text is no such duration. The message says what to write
     */
    public static Duration parse(String text) {
        int digits = 0; // no pattern: each request for a lock comes here, and patterns take long to compile
        while (digits < Math.min(text.length(), MOST_DIGITS) && isDigit(text.charAt(digits))) {
            digits++;
        }
        try {
            Duration duration = digits > 0
                    ? inUnits(Long.parseLong(text, 0, digits, 10), text.substring(digits))
                    : Duration.parse(text);
            boolean isWhole = duration.truncatedTo(ChronoUnit.MILLIS).equals(duration);
            if (duration.isNegative() || duration.compareTo(LONGEST) > 0 || !isWhole) {
                throw new IllegalArgumentException(REMEDY + "; it must not be negative or have parts of a millisecond");
            }
            return duration;
        } catch (DateTimeParseException | ArithmeticException unreadable) {
            throw new IllegalArgumentException(REMEDY, unreadable);
        }
    }

    /** Writes a duration in the largest unit that gives a whole number; zero is {@code "0s"}. */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        if (millis % 1_000 != 0) {
            return millis + "ms";
        }
        long seconds = millis / 1_000;
        if (seconds == 0 || seconds % 60 != 0) {
            return seconds + "s";
        }
        return seconds % 3_600 == 0 ? seconds / 3_600 + "h" : seconds / 60 + "m";
    }

    private static Duration inUnits(long number, String unit) {
        return switch (unit) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> throw new IllegalArgumentException(REMEDY);
        };
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}

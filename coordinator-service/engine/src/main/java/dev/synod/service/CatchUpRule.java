package dev.synod.service;

import dev.synod.api.DurationText;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.explanation.JobCalendar;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Which firings without a run are made up.
 *
 * @param runs how many of the newest runs the calendar needs for it
 * @param next returns the next such firing. That is one at a time, so that they begin in order
 */
record CatchUpRule(int runs, Function<JobCalendar, Optional<Instant>> next) {

    static final CatchUpRule RECENT = new CatchUpRule(JobCalendar.RECENT, JobCalendar::recentWithoutRun);

    private static final DurationLimits WITHIN =
            new DurationLimits(Duration.ofSeconds(1), Duration.ofDays(1_000), Duration.ZERO);

    static CatchUpRule parse(String text) {
        if (text.equals("recent")) {
            return RECENT;
        }
        if (text.equals("last")) {
            return new CatchUpRule(JobCalendar.RECENT, JobCalendar::lastWithoutRun);
        }
        try {
            Duration within = WITHIN.read(text);
            return new CatchUpRule(
                    Integer.MAX_VALUE, calendar -> calendar.firstWithoutRun(calendar.now().minus(within)));
        } catch (IllegalArgumentException unreadable) {
            throw new IllegalArgumentException("must be recent, last, or a duration from " + DurationText.format(
                    WITHIN.least()) + " to " + DurationText.format(WITHIN.most()) + " such as 6h", unreadable);
        }
    }
}

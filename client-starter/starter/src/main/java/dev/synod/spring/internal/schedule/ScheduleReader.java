package dev.synod.spring.internal.schedule;

import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.StringUtils;

/** Reads the schedule of a method from its {@link Scheduled} annotations, with the parsers that Spring uses. */
public record ScheduleReader(AnnotationTexts texts) {

    public static boolean isScheduled(Method method) {
        return !annotations(method).isEmpty();
    }

    /**
     * The firings of a job; empty if its schedule is turned off.
     *
     * @throws MisusedAnnotationException if an annotation has no firing times, or there is none
     */
    public Optional<Schedule> firings(Method method) {
        if (!isScheduled(method)) {
            throw new MisusedAnnotationException(
                    method, "is @OncePerCluster with no @Scheduled", "Add @Scheduled, with cron or fixedRate.");
        }
        var rates = annotations(method).stream()
                .filter(scheduled -> texts.constant(scheduled.cron()).isEmpty())
                .map(scheduled -> Schedule.every(rate(scheduled, method)));
        return Schedule.of(Stream.concat(rates, expressions(method)));
    }

    /** The firings of the method's cron expressions; empty if it has none, or only disabled ones. */
    public Optional<Schedule> cron(Method method) {
        return Schedule.of(expressions(method));
    }

    /** Whether the method has a cron expression, be it a disabled one. */
    public boolean hasCron(Method method) {
        return annotations(method).stream().anyMatch(scheduled -> !texts.constant(scheduled.cron()).isEmpty());
    }

    private Stream<Schedule> expressions(Method method) {
        return annotations(method).stream().flatMap(scheduled -> Stream.of(texts.constant(scheduled.cron()))
                .filter(expression -> !expression.isEmpty() && !expression.equals(Scheduled.CRON_DISABLED))
                .map(expression -> Schedule.cron(expression, zone(scheduled))));
    }

    /** Spring schedules an overriding method by its own annotations alone, if it has any. */
    private static Set<Scheduled> annotations(Method method) {
        var own = AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
        return own.isEmpty()
                ? AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                : own;
    }

    private ZoneId zone(Scheduled scheduled) {
        var zone = texts.constant(scheduled.zone());
        return zone.isBlank() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(zone).toZoneId();
    }

    private Duration rate(Scheduled scheduled, Method method) {
        if (scheduled.fixedDelay() >= 0 || !texts.constant(scheduled.fixedDelayString()).isEmpty()) {
            throw new MisusedAnnotationException(
                    method,
                    "is @OncePerCluster with a fixedDelay. That delay begins at the end of the previous run, so other"
                            + " processes cannot know when the method is due",
                    "Use fixedRate or cron, or use @LeaderOnly.");
        }
        var unit = scheduled.timeUnit().toChronoUnit();
        var text = texts.constant(scheduled.fixedRateString());
        var rate = text.isEmpty()
                ? Duration.of(scheduled.fixedRate(), unit)
                : duration(text, DurationFormat.Unit.fromChronoUnit(unit), method);
        if (rate.isNegative() || rate.isZero()) {
            throw new MisusedAnnotationException(
                    method, "is @OncePerCluster, but has neither cron nor a positive fixedRate", "Set one of them.");
        }
        return rate;
    }

    private static Duration duration(String text, DurationFormat.Unit unit, Method method) {
        try {
            return DurationFormatterUtils.detectAndParse(text, unit);
        } catch (IllegalArgumentException e) {
            throw new MisusedAnnotationException(
                    method, "has the fixedRate '" + text + "', which is not a duration", "Write 500ms, 1m30s or PT5S.");
        }
    }
}

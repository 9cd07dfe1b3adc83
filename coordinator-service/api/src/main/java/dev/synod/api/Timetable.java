package dev.synod.api;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The firings of a schedule as instances declare it: {@code cron 0 0 2 * * * in Europe/Berlin}, {@code every PT1H}, or
 * several of these with {@code "; "} between them. The firings of a rate are its multiples since 1970.
 *
 * <p>An expression with fixed hours, such as {@code 0 30 2 * * *}, also fires once in the nights in which the clocks
 * change. A time that they skip is due when they jump, and one that they repeat is due the first time.
 */
public final class Timetable {

    private static final String CRON = "cron ";
    private static final String IN = " in ";
    private static final String EVERY = "every ";
    private static final Instant BEGIN = Instant.ofEpochMilli(0);
    private static final Duration STEP = Duration.ofMinutes(1);
    private static final Duration LONGEST_CHANGE = Duration.ofDays(2);
    private static final Duration SHORTEST_RATE = Duration.ofMillis(1);
    private static final Duration LONGEST_RATE = Duration.ofDays(36_500);

    /** The third field has neither a wildcard nor a step. */
    private static final Pattern FIXED_HOURS = Pattern.compile("\\s*\\S+\\s+\\S+\\s+[0-9,-]+\\s.*");

    private final List<InZone> expressions = new ArrayList<>();
    private final List<Duration> rates = new ArrayList<>();

    private Timetable() {}

    /** Reads cron expressions. It must be the parser that the instances' schedulers use. */
    @FunctionalInterface
    public interface Cron {

        /** Throws {@link IllegalArgumentException} if the text is no expression. */
        Expression parse(String text);
    }

    /** A cron expression. */
    @FunctionalInterface
    public interface Expression {

        /** The first firing after this time; null if there is none. */
        @Nullable ZonedDateTime next(ZonedDateTime after);
    }

    /** Reads a schedule; empty if it has another form. A client may declare any text, only to have it compared. */
    public static Optional<Timetable> read(String text, Cron cron) {
        var timetable = new Timetable();
        try {
            for (String part : text.split("; ", -1)) {
                timetable.add(part, cron);
            }
            return Optional.of(timetable);
        } catch (IllegalArgumentException | DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    private void add(String part, Cron cron) {
        int in = part.lastIndexOf(IN);
        if (part.startsWith(CRON) && in > CRON.length()) {
            var fields = part.substring(CRON.length(), in);
            var zone = ZoneId.of(part.substring(in + IN.length()));
            expressions.add(new InZone(cron.parse(fields), zone, FIXED_HOURS.matcher(fields).matches()));
            return;
        }
        var rate = part.startsWith(EVERY) ? Duration.parse(part.substring(EVERY.length())) : Duration.ZERO;
        if (rate.compareTo(SHORTEST_RATE) < 0 || rate.compareTo(LONGEST_RATE) > 0) {
            throw new IllegalArgumentException("is no schedule: " + part);
        }
        rates.add(rate);
    }

    private record InZone(Expression expression, ZoneId zone, boolean hasFixedHours) {

        Instant next(Instant after) {
            return hasFixedHours ? nextByLocalTime(after) : nextByInstant(after);
        }

        /**
         * Where clocks are set back by half an hour, the expression may answer with the same time again, or with an
         * earlier one: it is asked again for a little later.
         */
        private Instant nextByInstant(Instant after) {
            for (var from = after; from.isBefore(after.plus(LONGEST_CHANGE)); from = from.plus(STEP)) {
                var next = expression.next(from.atZone(zone));
                if (next == null) {
                    return Instant.MAX;
                }
                if (next.toInstant().isAfter(after)) {
                    return next.toInstant();
                }
            }
            return Instant.MAX;
        }

        /** The expression is asked in UTC, where each local time exists once. */
        private Instant nextByLocalTime(Instant after) {
            var local = expression.next(after.atZone(zone).withZoneSameLocal(ZoneOffset.UTC));
            for (; local != null; local = expression.next(local)) {
                var time = local.toLocalDateTime();
                var change = zone.getRules().getTransition(time);
                var firing = change != null && change.isGap() ? change.getInstant() : time.atZone(zone).toInstant();
                if (firing.isAfter(after)) {
                    return firing;
                }
            }
            return Instant.MAX;
        }
    }

    /** When the clocks show the times of the firings after one time and until another once more, without a firing. */
    public List<Instant> repeated(Instant after, Instant until) {
        var again = new TreeSet<Instant>();
        for (var one : expressions) {
            var change = one.zone().getRules().nextTransition(after);
            if (one.hasFixedHours() && change != null && change.isOverlap()) {
                var shift = change.getDuration().negated();
                var from = Collections.max(List.of(after, change.getInstant().minus(shift).minusNanos(1)));
                var end = Collections.min(List.of(until, change.getInstant().minusNanos(1)));
                for (var firing = one.next(from); !firing.isAfter(end); firing = one.next(firing)) {
                    again.add(firing.plus(shift));
                }
            }
        }
        return again.stream().filter(time -> !has(time)).toList();
    }

    /** The first firing after this time; {@link Instant#MAX} if there is none. */
    public Instant next(Instant after) {
        return Stream.concat(
                        expressions.stream().map(expression -> expression.next(after)),
                        rates.stream().map(rate -> next(rate, after)))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Instant next(Duration rate, Instant after) {
        var near = BEGIN.plus(rate.multipliedBy(Duration.between(BEGIN, after).dividedBy(rate)));
        return near.isAfter(after) ? near : near.plus(rate);
    }

    public boolean has(Instant firing) {
        return next(firing.minusNanos(1)).equals(firing);
    }

    /**
     * The newest {@code limit} firings after one time and until another, the newest first. An expression only computes
     * the next firing, so this goes back in steps that double.
     */
    public List<Instant> newest(Instant after, Instant until, int limit) {
        var found = new ArrayList<Instant>();
        var step = rates.stream().reduce(Duration.ofSeconds(1), (one, other) -> Collections.min(List.of(one, other)));
        for (var end = until; end.isAfter(after) && found.size() < limit; step = step.multipliedBy(2)) {
            var begin = Collections.max(List.of(after, end.minus(step)));
            int newer = found.size();
            for (var firing = next(begin); !firing.isAfter(end); firing = next(firing)) {
                found.add(firing);
            }
            Collections.reverse(found.subList(newer, found.size()));
            end = begin;
        }
        return List.copyOf(found.subList(0, Math.min(limit, found.size())));
    }

    /** How long after a firing a scheduler may call for it: at any time of a rate's period, and at once for cron. */
    public Duration leeway() {
        return rates.stream().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }
}

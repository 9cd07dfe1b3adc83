package dev.synod.spring.job;

import dev.synod.api.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;

/**
 * The nominal times at which a job is due. Each process computes by its own clock which firing a call belongs to, and
 * then claims that firing. If the clocks of two processes differ, this affects which process is first, but not the
 * firing times.
 */
sealed interface Schedule {

    /** The firing to which a call at this time belongs. */
    Instant at(Instant now);

    /** Called if {@link #at} may have missed calls of the scheduler. The next call then counts as the first. */
    default void restart() {}

    /** The schedule with its zone, such as {@code cron 0 0 2 * * * in Europe/Berlin}. Equal texts fire alike. */
    String text();

    /** Whether this time is a firing. */
    boolean has(Instant time);

    /** The time between this firing and the next. */
    Duration period(Instant firing);

    /**
     * Whether this time is at most an hour ago, or fewer than two firings have been due since. If a time is not recent,
     * no earlier one is.
     */
    default boolean isRecent(Instant time, Instant now) {
        if (!time.isBefore(now.minus(Duration.ofHours(1)))) {
            return true;
        }
        var next = time.plus(period(time));
        return !now.isAfter(next) || !now.isAfter(next.plus(period(next)));
    }

    /** Whether a call for this firing comes so late that the application has made it itself, not the scheduler. */
    boolean isByHand(Instant firing, Instant now);

    /**
     * The firings of one or more cron expressions. A call belongs to the newest firing at or before it. If the clock
     * was set back, a call may come a little before its firing: up to five seconds, and at most a quarter of the
     * period, are accepted. But if the firing before it has had no call, a busy scheduler makes that call now. That
     * cannot be known of a process's first call.
     */
    final class Cron implements Schedule {

        private static final Duration EARLY = Duration.ofSeconds(5);

        /** Timers and clocks differ by less than this, also if nobody sets a clock. */
        private static final Duration ON_TIME = Duration.ofMillis(50);

        private static final Duration LATE = Duration.ofMinutes(1);

        /** How far to look back for the previous firing. The rarest common schedules are those for leap days. */
        private static final Duration[] BACK = {
            Duration.ofMinutes(2), Duration.ofHours(2), Duration.ofDays(2), Duration.ofDays(62), Duration.ofDays(3_660)
        };

        private final List<InZone> expressions;
        private @Nullable Instant last;

        Cron(CronExpression expression, ZoneId zone) {
            this(List.of(new InZone(expression, zone)));
        }

        Cron(List<InZone> expressions) {
            this.expressions = List.copyOf(expressions);
        }

        /** One expression, and the zone of its times. */
        record InZone(CronExpression expression, ZoneId zone) {

            /** The first firing after this time. */
            Instant next(Instant after) {
                return Timetable.next(expression::next, zone, after);
            }

            String text() {
                var fields = expression.toString().strip().replaceAll("\\s+", " ").replace('?', '*');
                var named = zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.normalized().getId();
                return "cron " + fields.toUpperCase(Locale.ROOT) + " in " + named;
            }
        }

        @Override
        public String text() {
            return joined(expressions.stream().map(InZone::text));
        }

        /** The newest firing after one time and until another; empty if there is none. */
        Optional<Instant> between(Instant after, Instant until) {
            return next(after).isAfter(until) ? Optional.empty() : Optional.of(before(until));
        }

        /**
         * The firing for which a call comes, if other calls of the method come too: the newest one since the previous
         * call. Empty if there is none.
         *
         * @param previous the time of the previous call; null for the first, which may be up to a minute late
         */
        Optional<Instant> since(@Nullable Instant previous, Instant now) {
            return between(previous == null ? now.minus(LATE) : previous.plus(ON_TIME), now.plus(ON_TIME));
        }

        @Override
        public synchronized Instant at(Instant now) {
            var before = before(now);
            var next = next(before);
            var quarter = Duration.between(before, next).dividedBy(4);
            var most = last != null && last.isBefore(before) ? ON_TIME : EARLY;
            var early = quarter.compareTo(most) < 0 ? quarter : most;
            last = next.minus(early).isAfter(now) ? before : next;
            return last;
        }

        @Override
        public synchronized void restart() {
            last = null;
        }

        @Override
        public boolean has(Instant time) {
            return next(time.minusSeconds(1)).equals(time);
        }

        @Override
        public Duration period(Instant firing) {
            return Duration.between(firing, next(firing)); // until Instant.MAX if there is no next firing
        }

        /**
         * The newest firing at or before now. The expression only computes the next one, so this starts in the past.
         */
        private Instant before(Instant now) {
            for (var back : BACK) {
                var firing = next(now.minus(back));
                if (!firing.isAfter(now)) {
                    return newest(firing, now);
                }
            }
            return now;
        }

        private Instant newest(Instant first, Instant now) {
            var firing = first;
            for (var next = next(firing); !next.isAfter(now); next = next(next)) {
                firing = next;
            }
            return firing;
        }

        private Instant next(Instant after) {
            return expressions.stream().map(one -> one.next(after)).min(Comparator.naturalOrder()).orElseThrow();
        }

        @Override
        public boolean isByHand(Instant firing, Instant now) {
            return Duration.between(firing, now).compareTo(LATE) > 0;
        }
    }

    /**
     * The firings of a fixed rate: its multiples since 1970. The first call of a process belongs to the newest firing,
     * and each later call to the next one, since the scheduler makes up for calls that came late. The start time of the
     * process and its initial delay do not change the firings.
     *
     * <p>If a process is behind by more than a minute (or two periods, if that is longer), or has been behind for that
     * long, it was paused or its clock has jumped. It continues with the newest firing.
     */
    final class Rate implements Schedule {

        private static final Instant BEGIN = Instant.ofEpochMilli(0);
        private static final Duration LONG = Duration.ofMinutes(1);

        private final Duration rate;
        private final Duration madeUpFor;
        private @Nullable Instant last;
        private @Nullable Instant behindSince;

        Rate(Duration rate) {
            this.rate = rate;
            var two = rate.multipliedBy(2);
            madeUpFor = two.compareTo(LONG) > 0 ? two : LONG;
        }

        @Override
        public synchronized Instant at(Instant now) {
            var firing = last == null ? newest(now) : after(last, now);
            last = firing;
            return firing;
        }

        @Override
        public synchronized void restart() {
            last = null;
            behindSince = null;
        }

        @Override
        public String text() {
            return "every " + rate;
        }

        /** The oldest firing that has had no call. It may be in the future. */
        private synchronized Instant uncalled(Instant now) {
            return last == null ? newest(now) : last.plus(rate);
        }

        /** The next firing. If the call comes more than a quarter of the rate too early, the same firing again. */
        private Instant after(Instant firing, Instant now) {
            var next = firing.plus(rate);
            var late = Duration.between(next, now);
            if (late.abs().compareTo(madeUpFor) > 0 || isBehindForLong(late, now)) {
                behindSince = null;
                return newest(now);
            }
            return late.compareTo(rate.dividedBy(4).negated()) < 0 ? firing : next;
        }

        private boolean isBehindForLong(Duration late, Instant now) {
            if (late.compareTo(rate.multipliedBy(2)) < 0) {
                behindSince = null;
                return false;
            }
            if (behindSince == null) {
                behindSince = now;
            }
            return Duration.between(behindSince, now).compareTo(madeUpFor) > 0;
        }

        private Instant newest(Instant now) {
            var since = Duration.between(BEGIN, now);
            return BEGIN.plus(rate.multipliedBy(since.dividedBy(rate)));
        }

        @Override
        public boolean has(Instant time) {
            return newest(time).equals(time);
        }

        @Override
        public Duration period(Instant firing) {
            return rate;
        }

        /** The scheduler's calls may come at any time of a period. */
        @Override
        public boolean isByHand(Instant firing, Instant now) {
            return false;
        }
    }

    /**
     * The firings of fixed rates beside each other, or beside cron expressions. A call does not tell which annotation
     * has caused it, but each firing causes one. So a call belongs to a firing of the expressions if one has just been
     * due, and otherwise to the oldest firing of a rate that has had no call.
     */
    final class Several implements Schedule {

        private final Optional<Cron> cron;
        private final List<Rate> rates;
        private @Nullable Instant lastCall;

        Several(Optional<Cron> cron, Collection<Duration> rates) {
            this.cron = cron;
            this.rates = rates.stream().sorted().map(Rate::new).toList();
        }

        @Override
        public synchronized Instant at(Instant now) {
            var previous = lastCall;
            lastCall = now;
            return cron.flatMap(expressions -> expressions.since(previous, now))
                    .orElseGet(() -> Collections.min(rates, Comparator.comparing(rate -> rate.uncalled(now))).at(now));
        }

        @Override
        public synchronized void restart() {
            lastCall = null;
            rates.forEach(Rate::restart);
        }

        @Override
        public String text() {
            return joined(Stream.concat(cron.stream(), rates.stream()).map(Schedule::text));
        }

        @Override
        public boolean has(Instant time) {
            return Stream.<Schedule>concat(cron.stream(), rates.stream()).anyMatch(one -> one.has(time));
        }

        @Override
        public Duration period(Instant firing) {
            var shortest = rates.get(0).period(firing);
            return cron.map(expressions -> expressions.period(firing))
                    .filter(period -> period.compareTo(shortest) < 0)
                    .orElse(shortest);
        }

        @Override
        public boolean isByHand(Instant firing, Instant now) {
            return false;
        }
    }

    private static String joined(Stream<String> texts) {
        return texts.distinct().sorted().collect(Collectors.joining("; "));
    }

    /** A disabled schedule, {@code -}: if the application calls the method itself, the firing is the current time. */
    record ByHand() implements Schedule {

        @Override
        public Instant at(Instant now) {
            return now;
        }

        @Override
        public String text() {
            return "disabled";
        }

        @Override
        public boolean has(Instant time) {
            return true;
        }

        @Override
        public Duration period(Instant firing) {
            return Duration.ZERO;
        }

        @Override
        public boolean isByHand(Instant firing, Instant now) {
            return true;
        }
    }
}

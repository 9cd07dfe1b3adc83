package dev.synod.service.explanation;

import dev.synod.api.Firing;
import dev.synod.api.Timetable;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.ScheduleView.Cause;
import dev.synod.coordination.ScheduleView.Gap;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the schedule of a job with its runs: which firings were missed, and why. Nothing of this is stored, so a run
 * that begins late takes the place of its missed firing. It evaluates cron expressions, so it must not run on the
 * node's event loop.
 */
public final class JobCalendar {

    /** How many of a job's newest firings {@link #recentlyMissed} looks at. */
    public static final int RECENT = 100;

    private static final Duration DAY = Duration.ofDays(1);

    /** How late a firing may be for {@link #recentWithoutRun}. */
    private static final Duration HOUR = Duration.ofHours(1);

    /** A firing is missed if it is late by its period, but by no less and no more than these. */
    private static final Duration LEAST_GRACE = Duration.ofSeconds(5);

    private static final Duration MOST_GRACE = Duration.ofMinutes(1);

    /** After an outage, instances need about this long for a new session and for their reports. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    private final JobHistory history;
    private final Optional<Timetable> timetable;
    private final Instant now;
    private final NavigableMap<Instant, RunView> runs = new TreeMap<>();
    private final List<Gap> gaps;
    private final List<Outage> outages;

    /** Nothing is known of the firings up to this time. */
    private final Instant begin;

    /** That of the schedule before this one. Its missed firings are shown, but only a request makes them up. */
    private final Optional<JobCalendar> before;

    JobCalendar(JobHistory history, Timetable.Cron cron, Instant now, List<Outage> outages) {
        this.outages = outages;
        this.history = history;
        this.now = now;
        timetable = history.schedule().flatMap(ScheduleView::text).flatMap(text -> Timetable.read(text, cron));
        history.runs().forEach(run -> runs.put(run.firing(), run));
        gaps = Stream.concat(
                        history.schedule().stream().flatMap(schedule -> schedule.gaps().stream()),
                        history.job().pause().stream().map(pause -> new Gap(Cause.PAUSED, pause.at(), Instant.MAX)))
                .sorted(Comparator.comparing(Gap::cause))
                .toList();
        Instant since = history.schedule().map(ScheduleView::since).orElse(now);
        begin = later(since, history.forgottenThrough().orElse(since));
        before = history.withEarlierSchedule().map(earlier -> new JobCalendar(earlier, cron, now, outages));
    }

    /** Returns the first jobs, with what {@link #recentlyMissed} needs. Runs on the node's event loop. */
    public static List<JobHistory> histories(CoordinationState state, String prefix, String after, int limit) {
        return state.jobs(prefix, after, limit).stream()
                .map(job -> state.history(job.name(), Optional.empty(), RECENT + 1))
                .toList();
    }

    /** Returns all jobs: the state has a thousand with runs, and as many with a schedule. */
    public static List<JobHistory> histories(CoordinationState state) {
        return histories(state, "", "", 3_000);
    }

    public JobHistory history() {
        return history;
    }

    public Instant now() {
        return now;
    }

    public Optional<Timetable> timetable() {
        return timetable;
    }

    public Optional<RunView> run(Instant firing) {
        return Optional.ofNullable(runs.get(firing));
    }

    /** Returns the run of the newest firing that is not in progress. */
    public Optional<RunView> lastEnded() {
        return counted().filter(run -> run.endedAt().isPresent()).findFirst();
    }

    /** Leaves out a skipped run that is no firing, as that of a time which the clocks repeat. It has done no work. */
    private Stream<RunView> counted() {
        return history.runs().stream().filter(run -> !(run.state() instanceof RunView.State.Finished end
                && end.verdict() == RunView.Verdict.SKIPPED
                && timetable.filter(times -> !times.has(run.firing())).isPresent()));
    }

    /**
     * Returns that run if it has failed or has no result, and else such a run that later ones would hide. A run that is
     * to be repeated does not count, nor does one of a paused job.
     */
    public Optional<RunView> failure() {
        return lastEnded()
                .filter(JobCalendar::isUnsuccessful)
                .filter(run -> history.waiting(run.firing()).filter(this::isInTime).isEmpty())
                .or(this::hiddenFailure)
                .filter(run -> history.job().pause().isEmpty());
    }

    private static boolean isUnsuccessful(RunView run) {
        return run.state() instanceof RunView.State.Finished end
                ? end.verdict() == RunView.Verdict.FAILED
                : run.state() instanceof RunView.State.Abandoned;
    }

    /** Returns a failure of the last day that was overtaken, repeated or made up, and so hardly ever the newest run. */
    private Optional<RunView> hiddenFailure() {
        Instant laterBegan = Instant.MAX;
        for (RunView run : history.runs()) {
            Instant end = run.endedAt().orElse(Instant.MIN);
            if (end.isAfter(now.minus(DAY))
                    && hasFailedForGood(run)
                    && (end.isAfter(laterBegan) || run.attempt() > 1 || isLate(run.firing(), run.claimedAt()))) {
                return Optional.of(run);
            }
            laterBegan = earlier(laterBegan, run.claimedAt());
        }
        return Optional.empty();
    }

    private boolean hasFailedForGood(RunView run) {
        return isUnsuccessful(run)
                && (run.state() instanceof RunView.State.Finished || run.attempt() >= run.maxAttempts())
                && history.waiting(run.firing()).isEmpty();
    }

    /** A request that no instance takes must not hide the failure for long. */
    private boolean isInTime(RequestView request) {
        return request.notBefore().plus(MOST_GRACE).isAfter(now);
    }

    public Optional<Instant> next() {
        return timetable.map(times -> times.next(now)).filter(next -> !next.equals(Instant.MAX));
    }

    /** Returns whether the schedule that is known now was in force for this firing. */
    boolean covers(Instant firing) {
        return timetable.isPresent() && firing.isAfter(begin);
    }

    /** Returns whether a run for this firing should have begun by now. */
    boolean isLate(Instant firing) {
        return isLate(firing, now);
    }

    private boolean isLate(Instant firing, Instant at) {
        Duration period = timetable.map(times -> Duration.between(firing, times.next(firing))).orElse(MOST_GRACE);
        Duration grace = Collections.min(List.of(MOST_GRACE, Collections.max(List.of(LEAST_GRACE, period))));
        return lastCall(firing).plus(grace).isBefore(at);
    }

    private Instant lastCall(Instant firing) {
        return firing.plus(leeway());
    }

    private Duration leeway() {
        return timetable.filter(any -> !history.isPunctual()).map(Timetable::leeway).orElse(Duration.ZERO);
    }

    /**
     * Returns the missed ones among the newest {@code limit} late firings in this time, the newest first. The history
     * must have more than so many runs until then, or all.
     */
    public List<Instant> missed(Instant after, Instant until, int limit) {
        var own = timetable.stream()
                .flatMap(times -> times.newest(later(after, begin), earlier(until, newestLate(times)), limit).stream())
                .filter(firing -> !runs.containsKey(firing))
                .filter(firing -> runs.size() <= limit || firing.isAfter(runs.firstKey()));
        var others = before.stream().flatMap(old -> old.missed(after, earlier(until, endOf(old)), limit).stream());
        return Stream.concat(own, others).distinct().sorted(Comparator.reverseOrder()).limit(limit).toList();
    }

    /** Returns the time up to which the instances with the earlier schedule should have called for its firings. */
    private Instant endOf(JobCalendar old) {
        return history.earlier().orElseThrow().until().minus(old.leeway());
    }

    /** Returns whether this is a firing that the earlier schedule had while it was in force. */
    public boolean isOfEarlierSchedule(Instant firing) {
        return before.filter(old -> old.covers(firing) && !firing.isAfter(endOf(old)))
                .flatMap(JobCalendar::timetable)
                .filter(times -> times.has(firing))
                .isPresent();
    }

    private Instant newestLate(Timetable times) {
        Instant called = now.minus(leeway());
        Instant surely = called.minus(MOST_GRACE);
        var newest = times.newest(surely, called.minus(LEAST_GRACE), 1);
        if (newest.isEmpty()) {
            return surely;
        }
        return isLate(newest.getFirst()) ? newest.getFirst() : newest.getFirst().minusNanos(1);
    }

    /** Returns the missed firings of the last day that nobody has wanted so, the newest first. */
    public List<Instant> recentlyMissed() {
        Instant madeUpThrough = history.schedule()
                .filter(schedule -> schedule.work() == ScheduleView.Work.ALL_THAT_IS_LEFT)
                .flatMap(schedule -> counted().findFirst())
                .map(RunView::firing)
                .orElse(Instant.MIN);
        return missed(later(madeUpThrough, now.minus(DAY).minus(leeway())), now, RECENT).stream()
                .filter(firing -> switch (cause(firing)) {
                    case paused, turned_off, still_running -> false;
                    case no_instance, no_majority, no_database, not_claimed, schedule_changed -> true;
                })
                .toList();
    }

    /** Returns the oldest missed firing after the newest run. Beside a run, a job may be late for a minute. */
    public Optional<Instant> overdueSince() {
        Instant newest = counted().findFirst().map(RunView::firing).orElse(begin);
        return firstWithoutRun(newest)
                .filter(firing -> history.job().pause().isEmpty() && isLate(firing))
                .filter(firing ->
                        cause(firing) != Firing.Cause.still_running || firing.plus(MOST_GRACE).isBefore(now));
    }

    /** Returns the oldest firing after this time that is due and has no run, unless it was paused or turned off. */
    public Optional<Instant> firstWithoutRun(Instant after) {
        if (timetable.isEmpty()) {
            return Optional.empty();
        }
        for (Instant firing = timetable.get().next(later(after, begin)); !firing.isAfter(now); ) {
            Optional<Gap> pause =
                    gap(firing).filter(gap -> gap.cause() == Cause.PAUSED || gap.cause() == Cause.TURNED_OFF);
            if (pause.isEmpty() && !runs.containsKey(firing)) {
                return Optional.of(firing);
            }
            firing = timetable.get().next(earlier(now, later(firing, pause.map(Gap::until).orElse(firing))));
        }
        return Optional.empty();
    }

    /** Returns the newest firing that is due, if it has no run and was not paused or turned off. */
    public Optional<Instant> lastWithoutRun() {
        return timetable.flatMap(times -> times.newest(begin, now, 1).stream().findFirst())
                .flatMap(last -> firstWithoutRun(last.minusNanos(1)));
    }

    /** Returns that firing if it is at most an hour late, and was not left out beside another run. */
    public Optional<Instant> recentWithoutRun() {
        return timetable.flatMap(times -> times.newest(later(begin, now.minus(HOUR).minusNanos(1)), now, 1).stream()
                        .findFirst())
                .flatMap(last -> firstWithoutRun(last.minusNanos(1)))
                .filter(firing -> cause(firing) != Firing.Cause.still_running);
    }

    /** Returns why nobody has run a firing when it was due. */
    public Firing.Cause cause(Instant firing) {
        return gap(firing)
                .filter(gap -> gap.cause() != Cause.NO_MAJORITY || inProgressAt(firing).isEmpty())
                .map(gap -> switch (gap.cause()) {
                    case PAUSED -> Firing.Cause.paused;
                    case TURNED_OFF -> Firing.Cause.turned_off;
                    case SCHEDULE_CHANGED -> Firing.Cause.schedule_changed;
                    case NO_INSTANCE -> Firing.Cause.no_instance;
                    case NO_MAJORITY -> Firing.Cause.no_majority;
                })
                .orElseGet(() ->
                        inProgressAt(firing).isPresent() ? Firing.Cause.still_running : Firing.Cause.not_claimed);
    }

    /** Returns the cause for people. Only an instance that has seen an outage knows it, so that decides nothing. */
    public Firing.Cause shownCause(Instant firing) {
        var cause = cause(firing);
        boolean isMeant = cause == Firing.Cause.paused || cause == Firing.Cause.turned_off;
        return !isMeant && outageAt(firing).isPresent() ? Firing.Cause.no_database : cause;
    }

    Optional<Outage> outageAt(Instant time) {
        return outages.stream().filter(outage -> isBetween(time, outage.from(), outage.until())).findFirst();
    }

    /** Returns whether the cluster may have learned of a run's end much later. */
    public boolean mayHaveEndedEarlier(RunView run) {
        return run.state() instanceof RunView.State.Abandoned
                || run.endedAt().filter(end -> isJustAfterOutage(run.claimedAt(), end)).isPresent();
    }

    private boolean isJustAfterOutage(Instant begun, Instant end) {
        var ofAll = gaps.stream()
                .filter(gap -> !gap.lasts() && (gap.cause() == Cause.NO_MAJORITY || gap.cause() == Cause.NO_INSTANCE))
                .map(gap -> new Outage(gap.from(), gap.until()));
        return Stream.concat(outages.stream(), ofAll)
                .anyMatch(outage -> begun.isBefore(outage.until().minus(LEAST_GRACE))
                        && isBetween(end, outage.until().minus(RECOVERY), outage.until()));
    }

    private static boolean isBetween(Instant time, Instant from, Instant endOfOutage) {
        return time.isAfter(from) && time.isBefore(endOfOutage.plus(RECOVERY));
    }

    /** Returns a time in which the job could not run, and in which its scheduler may have called for this firing. */
    Optional<Gap> gap(Instant firing) {
        if (isOfEarlierSchedule(firing)) {
            return before.flatMap(old -> old.gap(firing));
        }
        Instant lastCall = lastCall(firing);
        return gaps.stream().filter(gap -> !gap.from().isAfter(lastCall) && !gap.until().isBefore(firing)).findFirst();
    }

    /** Returns an attempt that was in progress when the scheduler may have called for this firing. */
    Optional<RunView> inProgressAt(Instant firing) {
        Instant lastCall = lastCall(firing);
        var earlier = history.attempts().stream().flatMap(run -> run.earlier().stream());
        return Stream.of(history.runs().stream(), earlier, history.inProgress().stream())
                .flatMap(some -> some)
                .filter(run -> !run.claimedAt().isAfter(lastCall) && run.endedAt().filter(firing::isAfter).isEmpty())
                .findFirst();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}

package dev.synod.service;

import dev.synod.api.DueRun;
import dev.synod.api.JobNews;
import dev.synod.api.WatchJobsRequest;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.service.explanation.JobCalendar;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.SessionNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One job of a {@link JobWatch}: what the session wants to hear of it, and what it has heard.
 *
 * <p>The position of news is a hash of what is due. So the session hears when that changes, also if only time has
 * passed, and hears nothing of the runs of a job that has nothing due. The position is even if a firing is to be made
 * up. The next firing may then have waited for its turn, and is news at once.
 *
 * @param position that of the session's last news; 0 if it has had none
 */
record WatchedJob(JobName name, Hears hears, Optional<CatchUpRule> catchUp, long position) {

    private static final long NOTHING_DUE = 1;

    /** The instances' own timers claim a firing in this time. Only then is it news that it has no run. */
    private static final Duration OWN_TIME = Duration.ofSeconds(2);

    /** A session that has not heard of an abort in this time has ended, or does not listen. */
    private static final Duration ABORT_LASTS = Duration.ofMinutes(10);

    enum Hears {
        ALL,
        REQUESTS,
        ABORTS
    }

    static Optional<WatchedJob> read(
            String place, WatchJobsRequest.Watch watch, Predicate<String> mayRun, RequestValidation fields) {
        var name = fields.readRequired(place + "job", watch.job(), JobName::new);
        var hears = fields.read(place + "hears", watch.hears().orElse("all"), WatchedJob::hears);
        var catchUp = watch.catchUp().flatMap(text -> fields.read(place + "catchUp", text, CatchUpRule::parse));
        var after = watch.afterPosition().map(String::valueOf);
        long position = fields.number(place + "afterPosition", after, 0).orElse(0L);
        return name.flatMap(job -> hears.map(wanted ->
                new WatchedJob(job, mayRun.test(job.text()) ? wanted : Hears.ABORTS, catchUp, position)));
    }

    private static Hears hears(String text) {
        return switch (text) {
            case "all" -> Hears.ALL;
            case "requests" -> Hears.REQUESTS;
            case "aborts" -> Hears.ABORTS;
            default -> throw new IllegalArgumentException("must be all, requests or aborts");
        };
    }

    /**
     * What the state has for this job.
     *
     * @param declared the schedule of the session, which may not be in force
     */
    record Facts(WatchedJob job, DueFacts due, Optional<String> declared) {

        /** A session whose schedule is refused could not claim a firing of the one that is in force. */
        boolean waitsForItsSchedule() {
            return declared.isPresent() && !declared.equals(due.history().schedule().flatMap(ScheduleView::text));
        }
    }

    /** Runs on the node's event loop. */
    Facts facts(CoordinationState state, SessionId session, SessionNotes notes) {
        return new Facts(this, DueFacts.of(state, name, catchUp(notes)), state.declaredSchedule(session, name));
    }

    /** The claims of a session whose clock is ahead are refused. So it must be told of each firing at its time. */
    private Optional<CatchUpRule> catchUp(SessionNotes notes) {
        return catchUp.or(() -> notes.clocks().stream().findAny().map(ahead -> CatchUpRule.RECENT))
                .filter(any -> hears == Hears.ALL);
    }

    /**
     * What is due now, and what can change that.
     *
     * @param changed as {@link JobHistory#changed}
     * @param isQuiet whether only time or a waiting run can bring news, and no other change of the job
     * @param until when time alone can bring news
     */
    record Seen(JobNews.OfJob news, Position changed, boolean isQuiet, Instant until) {}

    Seen look(Facts facts, SessionNotes notes, JobClock clock) {
        var history = facts.due().history();
        var which = catchUp(notes).filter(any -> !facts.waitsForItsSchedule());
        var calendar = which.map(any -> clock.calendar(history));
        Instant now = calendar.map(JobCalendar::now).orElseGet(clock::instant);
        boolean hasOwnTime = position % 2 == 1 && notes.clocks().isEmpty();
        Instant settled = hasOwnTime ? now.minus(OWN_TIME) : now;
        var missed = calendar.flatMap(which.map(CatchUpRule::next).orElse(any -> Optional.empty()))
                .filter(firing -> !firing.isAfter(settled));
        var runs = facts.due().due(missed, now).stream().filter(run -> isHeard(run, history, clock)).toList();
        var aborts = notes.aborts().stream()
                .filter(abort -> abort.job().equals(name) && abort.at().plus(ABORT_LASTS).isAfter(now))
                .toList();
        var nextFiring = calendar.flatMap(JobCalendar::timetable)
                .map(times -> times.next(settled))
                .filter(next -> !next.equals(Instant.MAX))
                .map(next -> hasOwnTime ? together(next.plus(OWN_TIME)) : next);
        var nextRetry = runs.stream().filter(run -> run.delayMillis() > 0).map(run -> now.plus(run.delay()));
        return new Seen(
                new JobNews.OfJob(
                        name.text(),
                        runs,
                        aborts.stream().map(one -> new JobNews.Abort(one.call(), one.force(), one.by())).toList(),
                        position(runs, aborts, history.changed())),
                history.changed(),
                runs.isEmpty() && !facts.waitsForItsSchedule() && !history.changed().equals(Position.ZERO),
                Stream.concat(nextFiring.stream(), nextRetry).min(Comparator.naturalOrder()).orElse(Instant.MAX));
    }

    /** A run by hand is no firing of the schedule. Each instance that takes requests retries it, or takes it over. */
    private boolean isHeard(DueRun run, JobHistory history, JobClock clock) {
        return switch (hears) {
            case ALL -> true;
            case REQUESTS -> run.kind() == DueRun.Kind.requested
                    || clock.calendar(history).timetable().filter(times -> times.has(run.firing())).isEmpty();
            case ABORTS -> false;
        };
    }

    /** Rounds a time up, so that one look at the state serves many jobs. */
    private static Instant together(Instant time) {
        long step = OWN_TIME.toMillis();
        return Instant.ofEpochMilli(Math.ceilDiv(time.toEpochMilli(), step) * step);
    }

    /** Each change of the job counts while a firing is ready, since it may have removed what was in the way. */
    private static long position(List<DueRun> runs, List<SessionNotes.Abort> aborts, Position changed) {
        if (runs.isEmpty() && aborts.isEmpty()) {
            return NOTHING_DUE;
        }
        var ofRuns = runs.stream().flatMapToLong(run -> LongStream.of(
                run.firing().toEpochMilli(), run.request().orElse(0L), run.delayMillis() > 0 ? 0 : changed.number()));
        var ofAborts = aborts.stream()
                .flatMapToLong(abort -> LongStream.of(abort.call(), abort.at().toEpochMilli(), abort.force() ? 1 : 0));
        long hash = LongStream.concat(ofRuns, ofAborts)
                .reduce(1, (before, part) -> new SplittableRandom(before ^ part).nextLong());
        boolean makesUp = runs.stream().anyMatch(run -> run.kind() == DueRun.Kind.missed);
        return 2 * (hash >>> 13) + (makesUp ? 2 : 3); // exact also as a number of JavaScript
    }
}

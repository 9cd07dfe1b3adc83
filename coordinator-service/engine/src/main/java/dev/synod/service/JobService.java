package dev.synod.service;

import dev.synod.api.DueRuns;
import dev.synod.api.Firing;
import dev.synod.api.FiringPage;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.JobPage;
import dev.synod.api.RunRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.api.Timetable;
import dev.synod.api.WatchJobsRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.JobHistory.Attempts;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.explanation.JobCalendar;
import dev.synod.service.explanation.JobClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Jobs against their schedules: what has run, what is missing and what is due; and requests for runs. */
public final class JobService {

    private static final Listing<JobHistory> JOBS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> JobCalendar.histories(state, prefix, after, limit),
            job -> job.name().text(),
            Map.of("run", Comparator.comparing(JobService::newestClaim).reversed()));

    private final NodeClient node;
    private final JobClock clock;

    public JobService(NodeClient node, JobClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /**
     * Who asks for a run.
     *
     * @param name the caller's name
     * @param key the idempotency key
     */
    public record Sender(String name, Optional<String> key) {}

    /** The parameters of a request for the due runs. */
    public record Poll(Optional<String> catchUp, Optional<String> afterPosition, Optional<String> waitAtMost) {}

    /**
     * Who asks for the news of jobs.
     *
     * @param mayRun whether the caller has the right to run a job. Of the others, it hears only aborts
     */
    public record Watcher(String session, Optional<String> waitAtMost, Predicate<String> mayRun) {}

    // ---- jobs and firings

    /** Lists the jobs that have stored runs, a schedule or a pause, by name. */
    public Result<JobPage> jobs(PageRequest listing, RequestContext request) {
        return JOBS.answer(listing, node, request, listed -> new JobPage(listed.map(this::summary), listed.next()));
    }

    private static Position newestClaim(JobHistory history) {
        return history.job().newest().map(RunView::claimed).orElse(Position.ZERO);
    }

    public Result<Job> job(String job, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var found = node.show(
                fields,
                request,
                state -> state.history(name.orElseThrow(), Optional.empty(), JobCalendar.RECENT + 1),
                history -> Optional.of(history).filter(JobHistory::exists).map(this::summary));
        return Result.found(found, Problems.noSuchJob());
    }

    Job summary(JobHistory history) {
        var calendar = clock.calendar(history);
        return new Job(
                history.name().text(),
                history.job().runs(),
                history.job().newest().map(ApiMapper::run),
                history.job().pause().map(ApiMapper::pause),
                history.schedule().flatMap(ScheduleView::text),
                calendar.next(),
                history.instances(),
                calendar.overdueSince(),
                calendar.recentlyMissed().size(),
                history.lastSuccess().flatMap(RunView::endedAt),
                history.waiting().size());
    }

    /**
     * Lists the firings of a job that have a stored run, were missed or are requested, the newest first.
     *
     * @param before only firings before this one: the field {@code next} of the previous page
     */
    public Result<FiringPage> firings(
            String job, Optional<String> limit, Optional<String> before, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        int most = PageRequest.limit(fields, limit);
        var end = before.flatMap(text -> fields.read("before", text, RequestValidation::instant));
        return node.show(
                fields,
                request,
                state -> state.history(name.orElseThrow(), end, most + 2),
                history -> page(clock.calendar(history), end.orElse(Instant.MAX), most));
    }

    static FiringPage page(JobCalendar calendar, Instant before, int limit) {
        var missed = new TreeSet<>(calendar.missed(Instant.MIN, before.minusNanos(1), limit + 1));
        var all = new TreeSet<>(missed);
        calendar.history().runs().forEach(run -> all.add(run.firing()));
        calendar.history().waiting().forEach(request -> all.add(request.firing()));
        var newest = all.headSet(before, false).descendingSet();
        List<Firing> page = newest.stream()
                .limit(limit)
                .map(due -> firing(due, Optional.of(due).filter(missed::contains).map(calendar::shownCause), calendar))
                .toList();
        return new FiringPage(page, newest.size() > limit ? Optional.of(page.getLast().firing()) : Optional.empty());
    }

    private static Firing firing(Instant due, Optional<Firing.Cause> cause, JobCalendar calendar) {
        var run = calendar.run(due).map(ApiMapper::run);
        var waiting = calendar.history().waiting(due);
        var attempts = calendar.history().attempts(due);
        return new Firing(
                due,
                run.map(known -> Firing.State.valueOf(known.state().name()))
                        .orElse(waiting.isPresent() ? Firing.State.requested : Firing.State.missed),
                run,
                attempts.map(Attempts::earlier).orElse(List.of()).stream().map(ApiMapper::run).toList(),
                cause,
                waiting.map(ApiMapper::request),
                attempts.flatMap(Attempts::begunFor).map(ApiMapper::request),
                calendar.run(due).filter(calendar::mayHaveEndedEarlier).isPresent());
    }

    // ---- requests

    /** Asks that one instance runs a job now, or one of its firings again. */
    public Result<RunRequest> request(String job, StartRunRequest body, Sender sender, RequestContext request) {
        RequestValidation.checkIdempotencyKey(sender.key());
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var named = body.firing().flatMap(text -> fields.read("firing", text, RequestValidation::instant));
        new OperatorReason(sender.name(), body.reason()).check(fields);
        fields.check();
        var asked = new RequestView.Asked(sender.name(), body.reason(), sender.key(), RunService.force(body.force()));
        var firing = named.orElseGet(() -> clock.instant().truncatedTo(ChronoUnit.MILLIS));
        var command = new Command.RequestRun(name.orElseThrow(), firing, asked);
        if (named.isEmpty()) {
            return submit(command, request);
        }
        return node.show(
                Consistency.LINEARIZABLE,
                state -> state.history(command.job(), Optional.of(firing.plusNanos(1)), 1),
                (history, position) -> objection(firing, asked.force(), clock.calendar(history))
                        .<Result<RunRequest>>map(why -> new Result.Failed<>(Problems.invalid("firing", why), position))
                        .orElseGet(() -> submit(command, request)),
                request);
    }

    /** A mistyped time would run the job for a firing of its own, beside the one that was meant. */
    private Optional<String> objection(Instant firing, RequestView.Force force, JobCalendar calendar) {
        if (calendar.run(firing).isPresent() || calendar.history().waiting(firing).isPresent()) {
            return Optional.empty();
        }
        if (firing.isAfter(clock.instant())) {
            return Optional.of("must not be in the future");
        }
        boolean isOlder = calendar.history().schedule().filter(known -> !firing.isAfter(known.since())).isPresent();
        if ((isOlder && force == RequestView.Force.YES) || calendar.isOfEarlierSchedule(firing)) {
            return Optional.empty();
        }
        return calendar.timetable().filter(times -> !times.has(firing)).map(times -> "has no run, and is not in the"
                + " schedule '" + calendar.history().schedule().flatMap(ScheduleView::text).orElseThrow() + "'"
                + before(firing, times).map(due -> ". The firing before it is " + due).orElse("")
                + (isOlder ? ". If it is a firing of an earlier schedule, use force" : ""));
    }

    private static Optional<Instant> before(Instant time, Timetable times) {
        return times.newest(time.minus(Duration.ofDays(366)), time, 1).stream().findFirst();
    }

    private Result<RunRequest> submit(Command.RequestRun command, RequestContext request) {
        var answer = node.submit(command, request.waiter().limit(NodeClient.REQUEST_TIME), request);
        return node.result(answer, request, (outcome, position) -> outcome instanceof Outcome.RunRequested(var made)
                ? new Result.Ok<>(ApiMapper.request(made), position)
                : new Result.Failed<>(Problems.notRequested(outcome), position));
    }

    /**
     * Drops the request or retry that waits for a firing. Succeeds too if there is none.
     *
     * @param by the caller's name
     */
    public Result<Result.Done> cancel(String job, String firing, String by, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var due = fields.read("firing", firing, RequestValidation::instant);
        fields.check();
        return node.command(new Command.CancelRequest(name.orElseThrow(), due.orElseThrow(), by), request);
    }

    // ---- what is due

    /**
     * Lists what the instances of a job should claim: requests, retries, abandoned runs, and the next firing to make
     * up. That is one at a time, so that they begin in order.
     */
    public Result<DueRuns> due(String job, Poll poll, RequestContext request) {
        var fields = new RequestValidation();
        var read = fields.read("job", job, JobName::new);
        var catchUp = poll.catchUp().flatMap(text -> fields.read("catchUp", text, CatchUpRule::parse));
        var after = fields.number("afterPosition", poll.afterPosition(), 0).map(Position::new).orElse(Position.ZERO);
        var wait = fields.duration("wait", poll.waitAtMost(), DurationLimits.WAIT);
        var consistency = request.consistency(fields);
        fields.check();
        JobName name = read.orElseThrow();
        Predicate<CoordinationState> hasNews = state -> {
            Position changed = state.historyChanged(name);
            return changed.equals(Position.ZERO) // paused: the caller must ask from zero, to hear of the resumption
                    ? after.isAfter(changed)
                    : changed.isAfter(after)
                            && (catchUp.isPresent()
                                    || state.hasWaitingRun(name)
                                    || !state.repeatableRuns(name, 1).isEmpty());
        };
        if (!wait.isZero() && !await(hasNews, wait, request)) {
            return node.overloaded();
        }
        return node.show(
                consistency,
                state -> DueFacts.of(state, name, catchUp),
                (facts, position) -> new Result.Ok<>(due(facts, catchUp), position),
                request);
    }

    private DueRuns due(DueFacts facts, Optional<CatchUpRule> catchUp) {
        var missed = catchUp.flatMap(which -> which.next().apply(clock.calendar(facts.history())));
        return new DueRuns(facts.due(missed, clock.instant()), facts.history().changed().number());
    }

    /** Returns false at once if too many requests wait. */
    private boolean await(Predicate<CoordinationState> hasNews, Duration wait, RequestContext request) {
        if (!request.waiter().enter()) {
            return false;
        }
        try {
            request.waiter().await(node.await(
                    WatchKey.ofJobs(),
                    state -> Optional.of(true).filter(any -> hasNews.test(state)),
                    request.waiter().limit(wait)));
            return true;
        } finally {
            request.waiter().leave();
        }
    }

    /** Returns the news of a session's jobs: at once if there are any, and else when the first comes. */
    public Result<JobNews> news(Watcher watcher, WatchJobsRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var session = fields.read("session", watcher.session(), SessionId::parse);
        var wait = fields.duration("wait", watcher.waitAtMost(), DurationLimits.WAIT);
        var jobs = fields.list("jobs", body.jobs(), NameUse.MOST, (place, watch) ->
                WatchedJob.read(place, watch, watcher.mayRun(), fields));
        if (jobs.stream().map(WatchedJob::name).distinct().count() < jobs.size()) {
            fields.reject("jobs", "must have each job once");
        }
        fields.check();
        return new JobWatch(node, clock, session.orElseThrow(), jobs).news(wait, request);
    }
}

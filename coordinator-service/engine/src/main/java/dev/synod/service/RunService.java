package dev.synod.service;

import dev.synod.api.ClaimRequest;
import dev.synod.api.JobPause;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.RunView.Verdict;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.explanation.SessionNotes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Runs of scheduled jobs: each firing runs once in the whole cluster. */
public final class RunService {

    private static final int LONGEST_RUNNER = 256;
    private static final int LONGEST_DETAIL = 1_024;
    private static final int LONGEST_REASON = 256;
    private static final int MOST_RETRIES = 100;
    private static final int NORMAL_ATTEMPTS = 3;
    private static final DurationLimits RETRY_PAUSE =
            new DurationLimits(Duration.ZERO, Duration.ofDays(1), Duration.ofSeconds(10));

    /** A firing is in the future if it is so far ahead of the cluster's clock. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** The most deleted jobs with a firing in the future. The state cannot forget them before that time. */
    private static final int MOST_IN_FUTURE = 1_000;

    private final NodeClient node;
    private final InstantSource clock;

    /** @param clock only limits claims for the future; it never decides who runs a firing */
    public RunService(NodeClient node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
    }

    /** Deletes a job with its runs and schedule, unless a run is claimed. Succeeds too if there is no such job. */
    public Result<Result.Done> delete(String job, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        fields.check();
        return switch (node.command(new Command.DeleteJob(name.orElseThrow()), request)) {
            case Result.Failed<Result.Done>(var problem, var position, var known)
                    when problem.type().equals(ProblemType.ALREADY_CLAIMED.urn()) ->
                new Result.Failed<>(Problems.jobRuns(problem), position, known);
            case Result<Result.Done> other -> other;
        };
    }

    /**
     * Pauses a job: nobody can claim a run of it until it is resumed. A repeated request returns the same pause, and
     * one with another reason replaces it.
     *
     * @param by the caller's name
     */
    public Result<JobPause> pause(String job, PauseRequest body, String by, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.readNew("job", job, JobName::new);
        var reason = fields.readRequired("reason", body.reason(), RunService::reason);
        body.reason().ifPresent(text -> fields.text("reason", text, LONGEST_REASON));
        fields.check();
        return node.command(
                new Command.PauseJob(name.orElseThrow(), reason.orElseThrow(), by),
                outcome -> outcome instanceof Outcome.JobPaused(var pause)
                        ? Optional.of(ApiMapper.pause(pause))
                        : Optional.empty(),
                request);
    }

    private static String reason(String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("must not be blank");
        }
        return text;
    }

    /**
     * Ends the pause of a job. Succeeds too if it is not paused.
     *
     * @param by the caller's name
     */
    public Result<Result.Done> resume(String job, String by, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        fields.check();
        return node.command(new Command.ResumeJob(name.orElseThrow(), by), request);
    }

    /** Claims a run for a session. The first session to ask gets it; a repeated request returns the same run. */
    public Result<Run> claim(String job, String firing, ClaimRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.readNew("job", job, JobName::new);
        var due = fields.read("firing", firing, RequestValidation::instant);
        var open = body.open().flatMap(fields::open);
        if (body.open().isPresent() && body.session().isPresent()) {
            fields.reject("session", "cannot be used together with open");
        }
        var session = body.open().isPresent()
                ? open.map(opened -> new SessionId(opened.process(), Position.ZERO)) // the decree knows the position
                : fields.readRequired("session", body.session(), SessionId::parse);
        body.runner().ifPresent(runner -> fields.text("runner", runner, LONGEST_RUNNER));
        var attempts = fields.number("maxAttempts", body.maxAttempts().orElse(NORMAL_ATTEMPTS), RunView.MOST_ATTEMPTS);
        var again = again(body, fields);
        fields.check();
        var claimer = session.orElseThrow();
        String runner = body.runner().orElseGet(() -> claimer.process().text());
        var claim = new Command.ClaimRun(
                name.orElseThrow(),
                due.orElseThrow(),
                claimer,
                runner,
                attempts.orElseThrow(),
                body.overlap().orElse(true) ? Command.Overlap.ALLOWED : Command.Overlap.REFUSED);
        var command = again.<Command>map(of -> new Command.ClaimAgain(claim, of, force(body.force())))
                .orElseGet(() -> SessionChoice.opening(open, claim));
        var result = (again.isEmpty() ? refusalOfClock(claim, request) : Optional.<Result<Run>>empty())
                .or(() -> refusalOfFuture(claim, request))
                .orElseGet(() -> node.command(command, RunService::found, request));
        return claim.firing().equals(RunView.ONCE) ? withSuccessOfDeleted(claim.job(), result, request) : result;
    }

    /** Returns the position of the request, or of the claim, that lets a claim repeat a run. */
    private static Optional<Position> again(ClaimRequest body, RequestValidation fields) {
        String field = body.request().isPresent() ? "request" : "repeats";
        var position = body.request().or(body::repeats);
        if (body.request().isPresent() && body.repeats().isPresent()) {
            fields.reject("repeats", "cannot be used together with request");
        }
        if (position.isPresent() && body.open().isPresent()) {
            fields.reject(field, "cannot be used together with open");
        }
        if (body.force().isPresent() && body.repeats().isEmpty()) {
            fields.reject("force", "is allowed only with repeats");
        }
        return fields.number(field, position.map(String::valueOf), 1).map(Position::new);
    }

    static RequestView.Force force(Optional<Boolean> given) {
        return given.orElse(false) ? RequestView.Force.YES : RequestView.Force.NO;
    }

    /** A deleted job has no run that could tell the client whether its task is done. */
    private Result<Run> withSuccessOfDeleted(JobName job, Result<Run> result, RequestContext request) {
        if (!(result instanceof Result.Failed<Run>(var problem, var position, var known))
                || !problem.type().equals(ProblemType.ALREADY_CLAIMED.urn())) {
            return result;
        }
        return node.result(
                node.read(Consistency.LOCAL, state -> state.hasRunOnce(job), request),
                request,
                (hasRun, at) -> hasRun ? new Result.Failed<>(Problems.hasRunOnce(), position, known) : result);
    }

    /**
     * A session that has declared the job's schedule claims by its own clock. If that is far ahead, the firing would
     * run early, and not at its time. Other sessions may mean anything by a firing.
     */
    private Optional<Result<Run>> refusalOfClock(Command.ClaimRun claim, RequestContext request) {
        var ahead = new SessionNotes.ClockAhead(claim.session(), claim.job(), claim.firing(), clock.instant());
        if (!claim.firing().isAfter(ahead.at().plus(CLOCK_SKEW))) {
            return Optional.empty();
        }
        var notes = node.read(
                Consistency.LINEARIZABLE,
                state -> state.declaredSchedule(claim.session(), claim.job())
                        .map(any -> SessionNotes.read(SessionNotes.stored(state, claim.session()))),
                request);
        if (notes instanceof Answer.Done<Optional<SessionNotes>> known && known.value().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(node.result(notes, request, (found, position) -> {
            var earlier = found.orElseThrow().clocks().stream().map(SessionNotes.ClockAhead::at);
            if (earlier.noneMatch(ahead.at().minus(CLOCK_SKEW)::isBefore)) {
                node.command(SessionNotes.noteClock(ahead), request);
            }
            return new Result.Failed<>(Problems.invalid("firing", ahead.objection()), position);
        }));
    }

    /**
     * If the state forgets a deleted job, that job's newest firing holds for all new jobs. So those in the future must
     * stay so few that it never has to forget one.
     */
    private Optional<Result<Run>> refusalOfFuture(Command.ClaimRun claim, RequestContext request) {
        var future = clock.instant().plus(CLOCK_SKEW);
        if (!claim.firing().isAfter(future)) {
            return Optional.empty();
        }
        var isTooMany = node.read(
                Consistency.LINEARIZABLE,
                state -> state.run(claim.job(), claim.firing()).isEmpty()
                        && state.deletedJobsAfter(future, MOST_IN_FUTURE) == MOST_IN_FUTURE,
                request);
        if (isTooMany instanceof Answer.Done<Boolean> known && !known.value()) {
            return Optional.empty();
        }
        var refusal = new Outcome.QuotaReached("This firing is more than a minute in the future, and " + MOST_IN_FUTURE
                + " deleted jobs have run such firings. Claim it when it is due, and check the clocks of the"
                + " application and of this node.");
        return Optional.of(node.result(isTooMany, request, (yes, at) -> new Result.Failed<>(Problems.of(refusal), at)));
    }

    /** Records how a run ended. It is claimed again only if it is abandoned, has retries left, or is requested. */
    public Result<Run> finish(String job, String firing, OutcomeRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var due = fields.read("firing", firing, RequestValidation::instant);
        var token = fields.requiredToken(body.fencingToken().map(String::valueOf));
        var verdict = body.outcome().equals(Optional.of("abandoned"))
                ? Optional.<Verdict>empty()
                : fields.readRequired("outcome", body.outcome(), RunService::verdict);
        body.detail().ifPresent(detail -> fields.text("detail", detail, LONGEST_DETAIL));
        var retries = body.retries().flatMap(count -> fields.number("retries", count, MOST_RETRIES));
        var pause = fields.duration("retryPause", body.retryPause(), RETRY_PAUSE);
        if (body.retries().isPresent() && !body.outcome().equals(Optional.of("failed"))) {
            fields.reject("retries", "is allowed only with the outcome failed");
        }
        if (body.retryPause().isPresent() && body.retries().isEmpty()) {
            fields.reject("retryPause", "is allowed only with retries");
        }
        fields.check();
        var command = verdict.map(how -> new Command.FinishRun(
                        name.orElseThrow(), due.orElseThrow(), token.orElseThrow(), how, body.detail()))
                .<Command>map(finish -> retries.isEmpty() ? finish : new Command.FailRun(finish, retries.get(), pause))
                .orElseGet(() -> new Command.AbandonRun(name.orElseThrow(), due.orElseThrow(), token.orElseThrow()));
        return node.command(command, RunService::found, request);
    }

    private static Optional<Run> found(Outcome outcome) {
        return outcome instanceof Outcome.RunFound(var run) ? Optional.of(ApiMapper.run(run)) : Optional.empty();
    }

    private static Verdict verdict(String text) {
        return switch (text) {
            case "succeeded" -> Verdict.SUCCEEDED;
            case "failed" -> Verdict.FAILED;
            case "skipped" -> Verdict.SKIPPED;
            default -> throw new IllegalArgumentException("must be succeeded, failed, skipped or abandoned");
        };
    }

    public Result<Run> run(String job, String firing, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var due = fields.read("firing", firing, RequestValidation::instant);
        var found = node.show(
                fields,
                request,
                state -> state.run(name.orElseThrow(), due.orElseThrow()),
                run -> run.map(ApiMapper::run));
        return Result.found(found, Problems.noSuchRun());
    }

    /**
     * Lists the stored runs of a job, newest firing first.
     *
     * @param before only firings before this one: the field {@code next} of the previous page
     */
    public Result<RunPage> runs(
            String job, Optional<String> limit, Optional<String> before, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        int most = PageRequest.limit(fields, limit);
        var earlier = before.flatMap(text -> fields.read("before", text, RequestValidation::instant));
        return node.show(
                fields,
                request,
                state -> state.runs(name.orElseThrow(), earlier, most + 1),
                found -> page(found, most));
    }

    private static RunPage page(List<RunView> found, int limit) {
        List<Run> runs = found.stream().limit(limit).map(ApiMapper::run).toList();
        Optional<Instant> next = found.size() > limit ? Optional.of(runs.get(limit - 1).firing()) : Optional.empty();
        return new RunPage(runs, next);
    }
}

package dev.synod.service;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.HungCallsRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.explanation.SessionNotes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Calls that take far too long: instances report them, and operators abort them. */
public final class HungCallService {

    private static final Duration LONGEST_CALL = Duration.ofDays(36_500);

    private final NodeClient node;
    private final InstantSource clock;

    public HungCallService(NodeClient node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
    }

    /** Replaces the list of a session's hung calls. */
    public Result<Result.Done> report(String session, HungCallsRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var id = fields.read("session", session, SessionId::parse);
        var calls = fields.list("calls", body.calls(), HungCallsRequest.MOST, (place, call) ->
                id.flatMap(reporter -> read(reporter, place, call, fields)));
        fields.check();
        return node.command(SessionNotes.noteHung(id.orElseThrow(), calls), request);
    }

    private Optional<SessionNotes.Hung> read(
            SessionId session, String place, HungCallsRequest.Call call, RequestValidation fields) {
        var job = fields.readRequired(place + "job", call.job(), JobName::new);
        var id = fields.readRequired(place + "id", call.id().map(String::valueOf), Long::valueOf);
        var what = fields.readRequired(place + "what", call.what().filter(text -> !text.isEmpty()), text -> text);
        what.ifPresent(text -> fields.text(place + "what", text, HungCallsRequest.LONGEST_WHAT));
        var running = fields.readRequired(
                place + "runningMillis", call.runningMillis().map(String::valueOf), HungCallService::running);
        return fields.isValid()
                ? Optional.of(new SessionNotes.Hung(
                        session,
                        job.orElseThrow(),
                        id.orElseThrow(),
                        clock.instant().minus(running.orElseThrow()),
                        call.interrupted().orElse(false),
                        what.orElseThrow()))
                : Optional.empty();
    }

    private static Duration running(String millis) {
        var running = Duration.ofMillis(Long.parseLong(millis));
        if (running.isNegative() || running.compareTo(LONGEST_CALL) > 0) {
            throw new IllegalArgumentException("must be 0 to " + LONGEST_CALL.toMillis());
        }
        return running;
    }

    /**
     * Tells the instances to interrupt the claimed runs of a job, and the calls that they have reported as hung.
     *
     * @param by the caller's name
     */
    public Result<AbortedCalls> abort(String job, AbortRequest body, String by, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        fields.check();
        return node.show(
                Consistency.LINEARIZABLE,
                state -> Running.of(state, name.orElseThrow()),
                (running, position) -> running.exists()
                        ? abort(running, body.force().orElse(false), by, request.ofService()).orElseGet(() ->
                                new Result.Ok<>(new AbortedCalls(List.of()), position))
                        : new Result.Failed<>(Problems.noSuchJob(), position),
                request);
    }

    private record Running(JobHistory history, List<SessionNotes.Hung> hung) {

        static Running of(CoordinationState state, JobName job) {
            return new Running(state.history(job, Optional.empty(), 0), SessionNotes.of(state).hung(job));
        }

        boolean exists() {
            return history.exists() || !hung.isEmpty();
        }

        List<AbortedCalls.Call> calls() {
            var runs = history.inProgress().stream().map(run -> new AbortedCalls.Call(
                    run.session().toString(), run.token().number(), "the run for " + run.firing()));
            var others = hung.stream()
                    .filter(call -> history.inProgress().stream().noneMatch(call::isOf))
                    .map(call -> new AbortedCalls.Call(call.session().toString(), call.id(), call.what()));
            return Stream.concat(runs, others).toList();
        }
    }

    /** Returns empty if nothing runs. */
    private Optional<Result<AbortedCalls>> abort(Running running, boolean force, String by, RequestContext own) {
        JobName job = running.history().name();
        var calls = running.calls();
        var bySession = new LinkedHashMap<SessionId, List<SessionNotes.Abort>>();
        for (var call : calls) {
            var abort = new SessionNotes.Abort(
                    SessionId.parse(call.session()), job, call.id(), clock.instant(), force, by);
            bySession.computeIfAbsent(abort.session(), session -> new ArrayList<>()).add(abort);
        }
        var commands = new ArrayList<Command>();
        bySession.forEach((session, aborts) -> commands.add(SessionNotes.noteAborts(session, job, aborts)));
        var detail = Optional.of("aborted with force by " + by);
        running.history().inProgress().stream().filter(run -> force).forEach(run ->
                commands.add(new Command.FinishRun(job, run.firing(), run.token(), RunView.Verdict.FAILED, detail)));
        // Each other refusal says that the call has ended meanwhile. Force frees a run also if memory is full.
        Function<Outcome, Optional<AbortedCalls>> answer = outcome ->
                Optional.of(new AbortedCalls(calls)).filter(any -> force || !(outcome instanceof Outcome.QuotaReached));
        Optional<Result<AbortedCalls>> result = Optional.empty();
        for (int i = 0; i < commands.size() && result.filter(Result.Failed.class::isInstance).isEmpty(); i++) {
            result = Optional.of(node.command(commands.get(i), answer, own));
        }
        return result;
    }
}

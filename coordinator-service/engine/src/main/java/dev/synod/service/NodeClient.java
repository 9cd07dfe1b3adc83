package dev.synod.service;

import dev.synod.api.ProblemType;
import dev.synod.api.Timetable;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.explanation.JobClock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends commands and reads to the node, waits on the request's thread, and converts the answers to results. */
public final class NodeClient {

    /** How long a request may take in addition to its parameter {@code wait}. */
    public static final Duration REQUEST_TIME = Duration.ofSeconds(5);

    /** An answer with no more entries than this is short: see {@link Deferred.Step}. */
    static final int FEW = 16;

    private final Coordinator coordinator;
    private final CommandTracer tracer;

    public NodeClient(Coordinator coordinator) {
        this(coordinator, CommandTracer.NONE);
    }

    public NodeClient(Coordinator coordinator, CommandTracer tracer) {
        this.coordinator = coordinator;
        this.tracer = tracer;
    }

    private static Duration time(RequestContext request) {
        return request.waiter().limit(REQUEST_TIME);
    }

    // ---- commands

    /**
     * Submits a command, and waits until it is applied. Its session first learns the caller's causal context.
     *
     * <p>If the command ends something in the session of another caller, the first decree only tells whose session it
     * is. If the caller may do that, a second decree does it, in that session alone.
     */
    Answer<Outcome> submit(Command command, Duration within, RequestContext request) {
        return submit(command, within, outcome -> false, request).await();
    }

    /** The same in steps. {@code isShort} says after which outcomes the rest of the request is short. */
    Deferred<Answer<Outcome>> submit(
            Command command, Duration within, Predicate<Outcome> isShort, RequestContext request) {
        if (request.requester().isEmpty() || !command.namesSession()) {
            return send(command, within, isShort, request);
        }
        var by = request.requester().get();
        Function<Optional<SessionId>, Deferred<Answer<Outcome>>> ask = permitted -> send(
                new Command.ByCaller(by.name(), by.reason(), permitted, command),
                permitted.isEmpty() ? within : request.waiter().limit(within), // the first decree has used some time
                outcome -> !(outcome instanceof Outcome.NotOwner) && isShort.test(outcome),
                request);
        return askWhilePermitted(by, ask, Optional.empty());
    }

    private static Deferred<Answer<Outcome>> askWhilePermitted(
            Requester by, Function<Optional<SessionId>, Deferred<Answer<Outcome>>> ask, Optional<SessionId> permitted) {
        return ask.apply(permitted).then(answer -> answer instanceof Answer.Done<Outcome> done
                        && done.value() instanceof Outcome.NotOwner(var session, var owner)
                        && by.sessions().allows(session, owner)
                ? askWhilePermitted(by, ask, Optional.of(session))
                : new Deferred.Ready<>(answer));
    }

    private Deferred<Answer<Outcome>> send(
            Command command, Duration within, Predicate<Outcome> isShort, RequestContext request) {
        boolean hasContext = !request.known().isEmpty() && command.namesSession();
        var known = hasContext ? new Command.WithContext(request.known(), command) : command;
        var traced = tracer.begin(command);
        var submitted = coordinator.submit(known, within);
        return Deferred.after(submitted, isShort, () -> {
            var answer = join(submitted, new Answer.Unknown<>(), request);
            traced.accept(submitted);
            return new Deferred.Ready<>(answer);
        });
    }

    /**
     * Submits a command, and waits until it is chosen and applied.
     *
     * @param body returns the body for a success, and empty for any other outcome, which becomes a problem
     */
    <T> Result<T> command(Command command, Function<Outcome, Optional<T>> body, RequestContext request) {
        return command(command, outcome -> false, body, request).await();
    }

    /** The same in steps. {@code isShort} says for which outcomes the body is short. */
    <T> Deferred<Result<T>> command(
            Command command, Predicate<Outcome> isShort, Function<Outcome, Optional<T>> body, RequestContext request) {
        return submit(command, time(request), isShort, request)
                .map(answer -> result(answer, request, (outcome, position) -> body.apply(outcome)
                        .<Result<T>>map(success -> new Result.Ok<>(success, position))
                        .orElseGet(() -> new Result.Failed<>(Problems.of(outcome), position))));
    }

    /** Submits a command whose success has no body, and waits until it is chosen and applied. */
    public Result<Result.Done> command(Command command, RequestContext request) {
        return beginCommand(command, request).await();
    }

    /** The same in steps. */
    Deferred<Result<Result.Done>> beginCommand(Command command, RequestContext request) {
        return command(
                command,
                Outcome.Done.class::isInstance,
                outcome -> outcome instanceof Outcome.Done ? Optional.of(Result.Done.DONE) : Optional.empty(),
                request);
    }

    /** See {@link Coordinator#together}. */
    public <T> T together(Supplier<T> work) {
        return coordinator.together(work);
    }

    // ---- reads

    /** Reads from the state. The query runs on the node's event loop, so it must only look up values. */
    <T> Answer<T> read(Consistency consistency, Function<CoordinationState, T> query, RequestContext request) {
        return read(consistency, query, found -> false, request).await();
    }

    /** The same in steps. {@code isShort} says after which values the rest of the request is short. */
    <T> Deferred<Answer<T>> read(
            Consistency consistency,
            Function<CoordinationState, T> query,
            Predicate<T> isShort,
            RequestContext request) {
        var answer = switch (consistency) {
            case LINEARIZABLE -> coordinator.read(query, time(request));
            case LOCAL -> coordinator.readLocally(query);
        };
        return whenRead(answer, isShort, request);
    }

    private static <T> Deferred<Answer<T>> whenRead(
            CompletableFuture<Answer<T>> answer, Predicate<T> isShort, RequestContext request) {
        return Deferred.after(
                answer, isShort, () -> new Deferred.Ready<>(join(answer, new Answer.Overloaded<>(), request)));
    }

    /** Reads from the state, and converts the value to a result. */
    <T, R> Result<R> show(
            Consistency consistency,
            Function<CoordinationState, T> query,
            BiFunction<T, Position, Result<R>> body,
            RequestContext request) {
        return result(read(consistency, query, request), request, body);
    }

    /** Answers a read request: rejects it if a field is wrong, else converts what the query returns. */
    <T, R> Result<R> show(
            RequestValidation fields,
            RequestContext request,
            Function<CoordinationState, T> query,
            Function<T, R> body) {
        var consistency = request.consistency(fields);
        fields.check();
        return show(consistency, query, (found, position) -> new Result.Ok<>(body.apply(found), position), request);
    }

    /** Renews a session, and reads linearizably. */
    <T> Answer<T> renew(SessionId session, Function<CoordinationState, T> query, RequestContext request) {
        return join(coordinator.renew(session, query, time(request)), new Answer.Overloaded<>(), request);
    }

    /** As {@link #renew}, but perhaps some milliseconds later, together with other sessions. */
    <T> Deferred<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Predicate<T> isShort, RequestContext request) {
        return whenRead(coordinator.keepAlive(session, query, time(request)), isShort, request);
    }

    /** Renews a session, and does not wait for the answer. */
    void keepAlive(SessionId session) {
        var unused = coordinator.keepAlive(session, state -> true, REQUEST_TIME);
    }

    /** See {@link Coordinator#await}. */
    <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within) {
        return coordinator.await(key, query, within);
    }

    /** Tells a stream that there is no news. Ends it if this node is cut off, and so would not hear of any. */
    <T> Waited<Optional<T>> noNews(RequestContext request) {
        var answer = read(Consistency.LINEARIZABLE, state -> true, request);
        return answer instanceof Answer.NoQuorum || answer instanceof Answer.NotServing
                ? new Waited.Closing<>()
                : new Waited.Answered<>(Optional.empty());
    }

    /** Waits until this node has applied a position. Returns a problem after {@link #REQUEST_TIME}. */
    public Result<Result.Done> awaitPosition(Position wanted, RequestContext request) {
        var applied = applied();
        if (!wanted.isAfter(applied)) {
            return Result.done(applied);
        }
        if (!request.waiter().enter()) { // so that it leaves its place to short requests
            return overloaded();
        }
        try {
            var waited = request.waiter().await(coordinator.awaitPosition(wanted, time(request)));
            Answer<Position> answer = switch (waited) {
                case Waited.Answered<Answer<Position>>(var given) -> given;
                case Waited.ClientGone<Answer<Position>> gone -> new Answer.NotCaughtUp<>();
                case Waited.Closing<Answer<Position>> closing -> new Answer.Overloaded<>();
            };
            return result(answer, request, (reached, position) -> Result.done(position));
        } finally {
            request.waiter().leave();
        }
    }

    /** Returns how much of a lock delay is left, or all of {@code delay} if the node cannot say. */
    Duration remainingDelay(LockName lock, Duration delay, RequestContext request) {
        var answer = join(coordinator.remainingLockDelay(lock), new Answer.Overloaded<Duration>(), request);
        return answer instanceof Answer.Done<Duration> left ? left.value() : delay;
    }

    /** Returns the sessions that end soon, if this node knows them. */
    List<SilentSession> silentSessions(RequestContext request) {
        var answer = join(coordinator.silentSessions(), new Answer.Overloaded<List<SilentSession>>(), request);
        return answer instanceof Answer.Done<List<SilentSession>> known ? known.value() : List.of();
    }

    /** Returns what this node knows of itself and of the others; empty if it is no node of a cluster. */
    Optional<NodeStatus> status() {
        return coordinator instanceof ClusterNode node ? Optional.of(node.status()) : Optional.empty();
    }

    // ---- answers

    /** Waits for an answer. Returns {@code ifEnded} if the node has stopped. */
    public static <T> Answer<T> join(
            CompletableFuture<Answer<T>> answer, Answer<T> ifEnded, RequestContext request) {
        try {
            return request.waiter().join(answer);
        } catch (CompletionException | CancellationException nodeEnded) {
            return ifEnded;
        }
    }

    /** Converts an answer to a result. {@code done} converts the value of a success. */
    public <T, R> Result<R> result(Answer<T> answer, RequestContext request, BiFunction<T, Position, Result<R>> done) {
        Result<R> result = switch (answer) {
            case Answer.Done<T>(var value, var position, var known) -> done.apply(value, position).knowing(known);
            case Answer.NoQuorum<T> none -> failed(
                    ProblemType.NO_QUORUM, "No majority of the voters answered in time. Nothing was changed.");
            case Answer.Overloaded<T> full -> overloaded();
            case Answer.Unknown<T> unknown -> unknownOutcome();
            case Answer.NotServing<T>(var reason) -> failed(
                    ProblemType.NOT_SERVING, "This instance answers no requests: " + reason + ". Others may answer.");
            case Answer.NotUpgraded<T> early -> failed(
                    ProblemType.NOT_UPGRADED,
                    "The cluster's feature level is too low for this request. " + coordinator.levelRemedy());
            case Answer.NotCaughtUp<T> behind -> failed(
                    ProblemType.NOT_CAUGHT_UP,
                    "This instance did not reach the position in Synod-After in time. Try again, or another one.");
        };
        return result.knowing(request.known());
    }

    /** Returns the cluster's clock: the database's if one orders the commands, and else that of this machine. */
    public InstantSource clock(InstantSource machine) {
        return () -> coordinator.databaseTime().orElseGet(machine::instant);
    }

    /** Returns that clock with what the calendars of jobs need. */
    public JobClock jobClock(InstantSource machine, Timetable.Cron cron) {
        return new JobClock(clock(machine), cron, coordinator::databaseOutages);
    }

    /** Where the cluster began, as far as this node knows. */
    public FirstPositions firstPositions() {
        return coordinator.firstPositions();
    }

    public <T> Result<T> overloaded() {
        return failed(
                ProblemType.OVERLOADED,
                "This instance cannot take the request now. Nothing was changed. Try again, or another one.");
    }

    /** Refuses a request with a large answer, of which this instance serves only {@code atOnce}. */
    public <T> Result<T> busyWithLargeReads(int atOnce) {
        return failed(
                ProblemType.OVERLOADED,
                "This answer is large, and this instance sends only " + atOnce + " at once. Try again later, or ask"
                        + " another instance.");
    }

    public <T> Result<T> unknownOutcome() {
        return failed(
                ProblemType.UNKNOWN_OUTCOME,
                "This instance does not know whether the request took effect. "
                        + "Send the same request again to find out. But if it breaks a lock without a fencingToken,"
                        + " deletes a topic, or publishes without an Idempotency-Key, read the state first: it would"
                        + " take effect twice.");
    }

    private <T> Result<T> failed(ProblemType type, String detail) {
        return new Result.Failed<>(Problems.of(type, detail), applied());
    }

    public Position applied() {
        return coordinator.applied();
    }
}

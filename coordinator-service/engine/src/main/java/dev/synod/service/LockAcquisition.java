package dev.synod.service;

import dev.synod.api.Hold;
import dev.synod.api.MultiHold;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.MultiHoldView.Share;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestWaiter.Waited;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Acquires one lock, or several at once. It submits the command, waits in the queue, and leaves the queue when the time
 * is over.
 *
 * <p>Leaving the queue takes a decree, and an earlier decree may grant the lock. So after leaving, the request reads
 * the state again, and succeeds if the lock was granted in the meantime.
 */
final class LockAcquisition<T> {

    /** How often per time to live a waiting request renews its hold's own session. */
    private static final int RENEWALS_PER_TTL = 3;

    private final NodeClient node;
    private final HoldTarget<T> target;
    private final Terms terms;
    private final RequestContext request;
    private final RequestWaiter waiter;
    /** Whether the session was opened for this request, and nobody else knows it. */
    private boolean isNewSession;

    /** What the client asks for. */
    record Terms(SessionChoice session, List<Share> locks, Waiting waiting, AttemptId attempt) {}

    LockAcquisition(NodeClient node, HoldTarget<T> target, Terms terms, RequestContext request) {
        this.node = node;
        this.target = target;
        this.terms = terms;
        this.request = request;
        this.waiter = request.waiter();
    }

    /** A waiting hold as the state now has it, and what its session knows. */
    private record Seen<T>(Optional<HoldTarget.Found<T>> hold, Optional<Position> sessionEnded, CausalContext known) {

        boolean isSettled() {
            return hold.filter(HoldTarget.Found::waits).isEmpty();
        }
    }

    Deferred<Result<T>> acquire(Command command, Duration wait) {
        long begun = waiter.nanos();
        long waitEnds = begun + waiter.limit(wait).toNanos();
        var limit = waiter.limit(wait.plus(NodeClient.REQUEST_TIME));
        return node.submit(terms.session().opening(command), limit, LockAcquisition::isShort, request)
                .then(answer -> !wait.isZero() && answer instanceof Answer.Done<Outcome> done
                        ? goOn(done, begun, waitEnds)
                        : new Deferred.Ready<>(result(answer)));
    }

    /** Goes on with a request that may wait, after its decree. The times are those of the waiter. */
    private Deferred<Result<T>> goOn(Answer.Done<Outcome> done, long begun, long waitEnds) {
        var hold = target.in(done.value());
        if (hold.isEmpty()) {
            return new Deferred.Ready<>(result(done));
        }
        var session = hold.get().session();
        isNewSession = session.opened().equals(done.position());
        boolean isLate = waiter.nanos() - begun > renewalInterval();
        boolean mayEndSoon = hasOwnSession() && (isLate || !isNewSession);
        if (hold.get().waits()) {
            if (mayEndSoon) {
                node.keepAlive(session);
            }
            return waitInQueue(session, waitEnds).map(result -> result.knowing(request.known()));
        }
        // The client cannot tell a late answer from a wait. But to repeat a request must not extend its hold.
        return mayEndSoon
                ? Deferred.blocking(() -> (isNewSession ? renewed(session) : checked(session)).knowing(request.known()))
                : new Deferred.Ready<>(result(done));
    }

    /** A lock delay needs another question to the node. */
    private static boolean isShort(Outcome outcome) {
        return outcome instanceof Outcome.Held
                || outcome instanceof Outcome.Waits
                || (outcome instanceof Outcome.LockUnavailable taken
                        && taken.withheld().isEmpty()
                        && taken.holders().size() <= NodeClient.FEW);
    }

    private Result<T> result(Answer<Outcome> answer) {
        return node.result(answer, request, (outcome, position) -> target.in(outcome)
                .<Result<T>>map(hold -> new Result.Ok<>(hold.body(), position))
                .orElseGet(() -> new Result.Failed<>(refusal(outcome), position)));
    }

    private Problem refusal(Outcome outcome) {
        return switch (outcome) {
            case Outcome.LockUnavailable(var holders, int queueLength, var withheld) ->
                    unavailable(List.of(new Occupied(terms.locks().get(0).lock(), holders, queueLength, withheld)));
            case Outcome.LocksUnavailable(var locks) -> unavailable(locks);
            default -> Problems.of(outcome);
        };
    }

    /** Replaces the whole lock delay, which the state knows, by what is left of it, which only the node knows. */
    private Problem unavailable(List<Occupied> locks) {
        return Problems.locksUnavailable(locks.stream()
                .map(lock -> new Occupied(
                        lock.lock(),
                        lock.holders(),
                        lock.queueLength(),
                        lock.withheld()
                                .filter(delay -> !delay.isZero()) // only a pause between two batches of grants
                                .map(delay -> node.remainingDelay(lock.lock(), delay, request))))
                .toList());
    }

    private Deferred<Result<T>> waitInQueue(SessionId session, long waitEnds) {
        if (waitEnds - waiter.nanos() <= 0) {
            return Deferred.blocking(() -> waitIsOver(session));
        }
        if (!waiter.enter()) {
            return Deferred.blocking(() -> cannotWait(session));
        }
        var first = nextChange(session, waitEnds);
        return Deferred.after(first, seen -> seen.isPresent() && !hasOwnSession(), () -> {
            try {
                return new Deferred.Ready<>(awaitChanges(first, session, waitEnds));
            } finally {
                waiter.leave();
            }
        });
    }

    private boolean hasOwnSession() {
        return terms.session().owner() instanceof Owner.OwnSession;
    }

    private CompletableFuture<Answer<Optional<Seen<T>>>> nextChange(SessionId session, long waitEnds) {
        return node.await(
                target.key(),
                state -> Optional.of(look(state, session)).filter(Seen::isSettled),
                Duration.ofNanos(Math.clamp(waitEnds - waiter.nanos(), 1, renewalInterval())));
    }

    private Result<T> awaitChanges(
            CompletableFuture<Answer<Optional<Seen<T>>>> first, SessionId session, long waitEnds) {
        // An answer that is there counts even if the client has given up: to leave the queue would block.
        var waited = first.state() == Future.State.SUCCESS
                ? new Waited.Answered<>(first.resultNow())
                : waiter.await(first);
        while (waited instanceof Waited.Answered<Answer<Optional<Seen<T>>>>(Answer.Done<Optional<Seen<T>>> seen)) {
            if (seen.value().isPresent()) {
                return hasOwnSession() ? renewed(session) : result(seen.value().get(), session, seen.position());
            }
            if (hasOwnSession()) {
                node.keepAlive(session); // the client is there
            }
            if (waitEnds - waiter.nanos() <= 0) {
                return waitIsOver(session);
            }
            waited = waiter.await(nextChange(session, waitEnds));
        }
        return waited instanceof Waited.ClientGone ? waitIsOver(session) : cannotWait(session);
    }

    /**
     * Answers a hold with its own session, which begins with a whole TTL. This node may have heard of the grant late,
     * when the session was over and others had the lock.
     */
    private Result<T> renewed(SessionId session) {
        return confirmed(session, node.renew(session, state -> look(state, session), request));
    }

    /** Answers a hold whose own session is older than this request, and so may have expired since the decree. */
    private Result<T> checked(SessionId session) {
        return confirmed(session, node.read(Consistency.LINEARIZABLE, state -> look(state, session), request));
    }

    private Result<T> confirmed(SessionId session, Answer<Seen<T>> answer) {
        return answer instanceof Answer.Done<Seen<T>> seen
                ? result(seen.value(), session, seen.position())
                : node.unknownOutcome();
    }

    /** In nanoseconds; endless unless the hold has its own session. */
    private long renewalInterval() {
        return terms.session().owner() instanceof Owner.OwnSession own
                ? own.ttl().dividedBy(RENEWALS_PER_TTL).toNanos()
                : Long.MAX_VALUE;
    }

    private Result<T> waitIsOver(SessionId session) {
        return endWait(session, Optional.empty());
    }

    /** This process cannot wait now. It leaves the queue, because nobody would use the lock. */
    private Result<T> cannotWait(SessionId session) {
        return endWait(session, Optional.of(node.overloaded()));
    }

    /**
     * Ends a wait. The hold keeps its place if it was asked for with {@link Waiting.InQueue}. Else it leaves the queue
     * and the result is {@code left}, unless the lock was granted first.
     */
    private Result<T> endWait(SessionId session, Optional<Result<T>> left) {
        boolean leaves = !(terms.waiting() instanceof Waiting.InQueue);
        var leave = target.leaveQueue(terms.attempt());
        var command = isNewSession ? terms.session().opening(leave) : leave;
        if (leaves && !(node.submit(command, NodeClient.REQUEST_TIME, request) instanceof Answer.Done<Outcome>)) {
            // The hold may still wait, or may have the lock: the outcome is unknown.
            return node.unknownOutcome();
        }
        // This node has already applied the decrees that the answer depends on.
        var answer = node.read(
                Consistency.LOCAL,
                state -> Map.entry(look(state, session), state.unavailable(terms.locks()).locks()),
                request);
        if (!(answer instanceof Answer.Done<Map.Entry<Seen<T>, List<Occupied>>> done)) {
            return node.unknownOutcome();
        }
        var seen = done.value().getKey();
        boolean isHeld = seen.hold().isPresent() && seen.isSettled();
        if (isHeld && hasOwnSession()) {
            return renewed(session);
        }
        // A session that only this request knows ends when the hold leaves the queue.
        boolean lostSession = seen.sessionEnded().isPresent() && !hasOwnSession();
        if (!leaves || isHeld || lostSession) {
            return result(seen, session, done.position());
        }
        return left.orElseGet(() -> new Result.Failed<>(unavailable(done.value().getValue()), done.position()))
                .knowing(seen.known());
    }

    private Result<T> result(Seen<T> seen, SessionId session, Position position) {
        Result<T> result = seen.hold()
                .<Result<T>>map(hold -> new Result.Ok<>(hold.body(), position))
                .orElseGet(() -> new Result.Failed<>(
                        seen.sessionEnded().isPresent()
                                ? Problems.sessionEnded(session, seen.sessionEnded())
                                : Problems.holdReleased(),
                        position));
        return result.knowing(seen.known());
    }

    private Seen<T> look(CoordinationState state, SessionId session) {
        // A hold with the same name in another session is a new hold: this one ended with its session.
        return new Seen<>(
                target.in(state).filter(hold -> hold.session().equals(session)),
                state.ended(session),
                state.clock(session).orElse(CausalContext.EMPTY));
    }

    /**
     * The hold that a request names: of one lock, or of several.
     *
     * @param <T> the API record that shows it
     */
    sealed interface HoldTarget<T> {

        /** An existing hold. */
        record Found<T>(SessionId session, HoldView.State state, T body) {

            boolean waits() {
                return state instanceof HoldView.State.Waiting;
            }
        }

        Optional<Found<T>> in(CoordinationState state);

        /** Returns the hold in an outcome; empty if the command was refused. */
        Optional<Found<T>> in(Outcome outcome);

        /** Returns where the hold's own session ended; empty if it has not, or if that is no longer stored. */
        Optional<Position> ended(CoordinationState state);

        /** Returns whether the hold has its own session, which ends with it. */
        boolean ownsSession(CoordinationState state);

        /** Returns the key with which a request watches this hold. */
        WatchKey key();

        Command release(Optional<FencingToken> token);

        /** The command that takes the hold out of the queue, if it still waits there for this attempt. */
        Command leaveQueue(AttemptId attempt);

        Problem notFound();

        /** A hold of one lock. */
        record OfLock(LockName lock, HoldName hold) implements HoldTarget<Hold> {

            @Override
            public Optional<Found<Hold>> in(CoordinationState state) {
                return state.hold(lock, hold).map(OfLock::found);
            }

            @Override
            public Optional<Found<Hold>> in(Outcome outcome) {
                return switch (outcome) {
                    case Outcome.Held(var held) -> Optional.of(found(held));
                    case Outcome.Waits(var waiting) -> Optional.of(found(waiting));
                    default -> Optional.empty();
                };
            }

            private static Found<Hold> found(HoldView hold) {
                return new Found<>(hold.session(), hold.state(), ApiMapper.hold(hold));
            }

            @Override
            public Optional<Position> ended(CoordinationState state) {
                return state.endedHold(lock, hold);
            }

            @Override
            public boolean ownsSession(CoordinationState state) {
                return state.ownsSession(lock, hold);
            }

            @Override
            public WatchKey key() {
                return new WatchKey.OfHold(lock, hold);
            }

            @Override
            public Command release(Optional<FencingToken> token) {
                return new Command.Release(lock, hold, token);
            }

            @Override
            public Command leaveQueue(AttemptId attempt) {
                return new Command.LeaveQueue(lock, hold, attempt);
            }

            @Override
            public Problem notFound() {
                return Problems.of(
                        ProblemType.NO_SUCH_HOLD,
                        "This lock has no such hold. Holds of several locks are in /v1/holds.");
            }
        }

        /** A hold of several locks. */
        record OfLocks(HoldName hold) implements HoldTarget<MultiHold> {

            @Override
            public Optional<Found<MultiHold>> in(CoordinationState state) {
                return state.hold(hold).map(OfLocks::found);
            }

            @Override
            public Optional<Found<MultiHold>> in(Outcome outcome) {
                return switch (outcome) {
                    case Outcome.ManyHeld(var held) -> Optional.of(found(held));
                    case Outcome.ManyWaits(var waiting) -> Optional.of(found(waiting));
                    default -> Optional.empty();
                };
            }

            private static Found<MultiHold> found(MultiHoldView hold) {
                return new Found<>(hold.session(), hold.state(), ApiMapper.multiHold(hold));
            }

            @Override
            public Optional<Position> ended(CoordinationState state) {
                return state.endedHold(hold);
            }

            @Override
            public boolean ownsSession(CoordinationState state) {
                return state.ownsSession(hold);
            }

            @Override
            public WatchKey key() {
                return new WatchKey.OfMultiHold(hold);
            }

            @Override
            public Command release(Optional<FencingToken> token) {
                return new Command.ReleaseMany(hold, token);
            }

            @Override
            public Command leaveQueue(AttemptId attempt) {
                return new Command.LeaveMany(hold, attempt);
            }

            @Override
            public Problem notFound() {
                return Problems.of(ProblemType.NO_SUCH_HOLD, "There is no such hold of several locks.");
            }
        }
    }
}

package dev.synod.service;

import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Waits;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.MultiHoldView.Share;
import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.service.LockAcquisition.HoldTarget;
import dev.synod.service.LockAcquisition.HoldTarget.Found;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locks and their holds. A lock needs no creation. Clients name their holds, so they can repeat requests safely. */
public final class LockService {

    /** The most waits that the node's event loop collects in one read. */
    private static final int MOST_WAITS = 10_000;

    private static final Listing<LockView> LOCKS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> state.locks(prefix, after, limit, search),
            lock -> lock.name().text(),
            Map.of("held", Comparator.comparing(LockService::grantedAt),
                    "waiting", Comparator.comparingInt(lock -> -lock.waiting().size())));

    private final NodeClient node;

    public LockService(NodeClient node) {
        this.node = node;
    }

    // ---- acquire

    /** Acquires a lock, or waits for it in its queue. */
    public Deferred<Result<Hold>> acquire(String lock, String hold, HoldRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var lockName = fields.readNew("lock", lock, LockName::new);
        var holdName = fields.readNew("hold", hold, HoldName::new);
        var session = fields.session(body.session(), body.ttl(), body.process(), body.open());
        var mode = fields.mode("", body.mode(), body.permits());
        var lockDelay = fields.duration("lockDelay", body.lockDelay(), DurationLimits.LOCK_DELAY);
        var wait = fields.duration("wait", body.waitAtMost(), DurationLimits.WAIT);
        var keepFor = keepFor(fields, body, lockDelay.isZero() && wait.isZero());
        fields.check();
        var target = new HoldTarget.OfLock(lockName.orElseThrow(), holdName.orElseThrow());
        var terms = new LockAcquisition.Terms(
                session.orElseThrow(),
                List.of(new Share(target.lock(), mode.orElseThrow())),
                waiting(body.queue(), wait),
                newAttempt());
        Command command = keepFor.isPresent() && terms.session().owner() instanceof Command.Owner.InSession(var id)
                ? new Command.AcquireTimed(target.lock(), target.hold(), id, keepFor.get())
                : new Command.Acquire(
                        target.lock(),
                        target.hold(),
                        terms.session().owner(),
                        mode.orElseThrow(),
                        lockDelay,
                        terms.waiting(),
                        terms.attempt());
        return new LockAcquisition<>(node, target, terms, request).acquire(command, wait);
    }

    private static Optional<Duration> keepFor(RequestValidation fields, HoldRequest body, boolean hasNoOtherTime) {
        if (body.keepFor().isEmpty()) {
            return Optional.empty();
        }
        boolean isPlain = body.mode().orElse("exclusive").equals("exclusive") && !body.queue().orElse(false);
        if (body.session().isEmpty() || !isPlain || !hasNoOtherTime) {
            fields.reject("keepFor", "is allowed only with session and mode exclusive, and without wait, queue and"
                    + " lockDelay");
        }
        return Optional.of(fields.duration("keepFor", body.keepFor(), DurationLimits.KEEP_FOR));
    }

    /** Acquires several locks at once, all or none. */
    public Deferred<Result<MultiHold>> acquireAll(String hold, MultiHoldRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var holdName = fields.readNew("hold", hold, HoldName::new);
        var session = fields.session(body.session(), body.ttl(), body.process(), body.open());
        var locks = shares(fields, body.locks());
        var lockDelay = fields.duration("lockDelay", body.lockDelay(), DurationLimits.LOCK_DELAY);
        var wait = fields.duration("wait", body.waitAtMost(), DurationLimits.WAIT);
        fields.check();
        var target = new HoldTarget.OfLocks(holdName.orElseThrow());
        var terms = new LockAcquisition.Terms(
                session.orElseThrow(), locks, waiting(body.queue(), wait), newAttempt());
        var command = new Command.AcquireMany(
                target.hold(), terms.session().owner(), locks, lockDelay, terms.waiting(), terms.attempt());
        return new LockAcquisition<>(node, target, terms, request).acquire(command, wait);
    }

    private static List<Share> shares(RequestValidation fields, Optional<List<MultiHoldRequest.Share>> locks) {
        var shares = new ArrayList<Share>();
        int most = MultiHoldView.MOST_LOCKS;
        if (locks.isEmpty() || locks.get().isEmpty() || locks.get().size() > most) {
            fields.reject("locks", "must have 1 to " + most + " entries");
            return shares;
        }
        Set<LockName> named = new LinkedHashSet<>();
        for (int i = 0; i < locks.get().size(); i++) {
            MultiHoldRequest.@Nullable Share asked = locks.get().get(i);
            String place = "locks[" + i + "]";
            if (asked == null) {
                fields.reject(place, "must not be null");
                continue;
            }
            Optional<LockName> lock = asked.lock().isPresent()
                    ? fields.readNew(place + ".lock", asked.lock().get(), LockName::new)
                    : fields.readRequired(place + ".lock", asked.lock(), LockName::new);
            Optional<LockMode> mode = fields.mode(place + ".", asked.mode(), asked.permits());
            if (lock.isPresent() && !named.add(lock.get())) {
                fields.reject(place + ".lock", "must not be named twice");
            } else if (lock.isPresent() && mode.isPresent()) {
                shares.add(new Share(lock.get(), mode.get()));
            }
        }
        return shares;
    }

    private static Waiting waiting(Optional<Boolean> queue, Duration wait) {
        if (queue.orElse(false)) {
            return new Waiting.InQueue();
        }
        return wait.isZero() ? new Waiting.No() : new Waiting.AtMost(wait);
    }

    private static AttemptId newAttempt() {
        return new AttemptId(ThreadLocalRandom.current().nextLong());
    }

    // ---- existing holds

    public Result<Hold> hold(String lock, String hold, RequestContext request) {
        var fields = new RequestValidation();
        return show(target(fields, lock, hold), fields, request);
    }

    public Result<MultiHold> multiHold(String hold, RequestContext request) {
        var fields = new RequestValidation();
        return show(target(fields, hold), fields, request);
    }

    /** Returns the locks of a hold of several locks; none if there is no such hold. */
    public Result<List<String>> locksOf(String hold, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("hold", hold, HoldName::new);
        fields.check();
        return node.show(
                Consistency.LINEARIZABLE,
                state -> state.hold(name.orElseThrow()).map(MultiHoldView::locks).orElse(List.of()),
                (locks, position) -> new Result.Ok<>(
                        locks.stream().map(share -> share.lock().text()).toList(), position),
                request);
    }

    private <T> Result<T> show(Optional<HoldTarget<T>> named, RequestValidation fields, RequestContext request) {
        fields.check();
        var target = named.orElseThrow();
        return Result.found(node.show(fields, request, target::in, hold -> hold.map(Found::body)), target.notFound());
    }

    /** Releases a hold, or leaves the queue. Succeeds too if the hold no longer exists. */
    public Deferred<Result<Result.Done>> release(
            String lock, String hold, Optional<String> fencingToken, RequestContext request) {
        var fields = new RequestValidation();
        return release(target(fields, lock, hold), fencingToken, fields, request);
    }

    /**
     * The release of a hold with an end time.
     *
     * @param keepFor the lock stays taken until so long after the grant
     */
    public record Shortening(Optional<String> fencingToken, String keepFor) {}

    public Deferred<Result<Result.Done>> shorten(String lock, String hold, Shortening asked, RequestContext request) {
        var fields = new RequestValidation();
        var lockName = fields.read("lock", lock, LockName::new);
        var holdName = fields.read("hold", hold, HoldName::new);
        var token = fields.fencingToken(asked.fencingToken());
        var time = fields.duration("keepFor", Optional.of(asked.keepFor()), DurationLimits.KEEP_FOR);
        fields.check();
        return node.beginCommand(
                new Command.ShortenHold(lockName.orElseThrow(), holdName.orElseThrow(), token, time), request);
    }

    public Deferred<Result<Result.Done>> releaseAll(
            String hold, Optional<String> fencingToken, RequestContext request) {
        var fields = new RequestValidation();
        return release(target(fields, hold), fencingToken, fields, request);
    }

    private Deferred<Result<Result.Done>> release(
            Optional<? extends HoldTarget<?>> target,
            Optional<String> fencingToken,
            RequestValidation fields,
            RequestContext request) {
        var token = fields.fencingToken(fencingToken);
        fields.check();
        return node.beginCommand(target.orElseThrow().release(token), request);
    }

    private static Optional<HoldTarget<Hold>> target(RequestValidation fields, String lock, String hold) {
        var lockName = fields.read("lock", lock, LockName::new);
        var holdName = fields.read("hold", hold, HoldName::new);
        return lockName.flatMap(named -> holdName.map(name -> new HoldTarget.OfLock(named, name)));
    }

    private static Optional<HoldTarget<MultiHold>> target(RequestValidation fields, String hold) {
        return fields.read("hold", hold, HoldName::new).map(HoldTarget.OfLocks::new);
    }

    // ---- renew

    /** Renews a hold that has its own session. */
    public Result<Hold> renew(String lock, String hold, RequestContext request) {
        var fields = new RequestValidation();
        return renew(target(fields, lock, hold), fields, request);
    }

    public Result<MultiHold> renewAll(String hold, RequestContext request) {
        var fields = new RequestValidation();
        return renew(target(fields, hold), fields, request);
    }

    /**
     * What the state knows of a hold.
     *
     * @param caller the caller that opened the hold's session
     * @param ended where the hold's own session ended, while that is stored
     */
    private record Renewable<T>(
            Optional<Found<T>> hold,
            boolean ownsSession,
            boolean isOfBackup,
            Optional<String> caller,
            Optional<Position> ended) {

        static <T> Renewable<T> look(CoordinationState state, HoldTarget<T> target) {
            var hold = target.in(state);
            return new Renewable<>(
                    hold,
                    target.ownsSession(state),
                    hold.map(Found::session).filter(state::isOfBackup).isPresent(),
                    hold.flatMap(found -> state.caller(found.session())),
                    target.ended(state));
        }

        Optional<SessionId> ownSession() {
            return hold.filter(found -> ownsSession).map(Found::session);
        }

        /** Returns the hold's own session, if the requester did not open it and may not renew it. */
        Optional<SessionId> ofAnother(RequestContext request) {
            return request.requester()
                    .flatMap(by -> ownSession().filter(session -> !by.mayUse(session, caller)));
        }
    }

    /**
     * The node renews sessions, so this method first needs the hold's session. It reads it from this node's state, and
     * asks the cluster only if that has none. The renewal's answer then shows whether the hold still has that session.
     */
    private <T> Result<T> renew(Optional<HoldTarget<T>> named, RequestValidation fields, RequestContext request) {
        fields.check();
        var target = named.orElseThrow();
        var known = renewable(node.read(Consistency.LOCAL, state -> Renewable.look(state, target), request), request);
        if (known.isPresent()) {
            var renewed = node.renew(known.get(), state -> Renewable.look(state, target), request);
            var session = renewable(renewed, request);
            if (session.isEmpty() || session.equals(known)) {
                return renewed(renewed, target, request);
            }
        }
        // This node is behind, or the name now belongs to another hold.
        var current = node.read(Consistency.LINEARIZABLE, state -> Renewable.look(state, target), request);
        var session = renewable(current, request);
        return renewed(
                session.isPresent()
                        ? node.renew(session.get(), state -> Renewable.look(state, target), request)
                        : current,
                target,
                request);
    }

    /** Returns the session to renew; empty if there is none, or if the caller may not renew it. */
    private static <T> Optional<SessionId> renewable(Answer<Renewable<T>> answer, RequestContext request) {
        return answer instanceof Answer.Done<Renewable<T>> done && done.value().ofAnother(request).isEmpty()
                ? done.value().ownSession()
                : Optional.empty();
    }

    private <T> Result<T> renewed(Answer<Renewable<T>> answer, HoldTarget<T> target, RequestContext request) {
        return node.result(answer, request, (seen, position) -> {
            if (seen.hold().isEmpty()) {
                return new Result.Failed<>(
                        seen.ended().map(Problems::ownSessionEnded).orElseGet(target::notFound), position);
            }
            var others = seen.ofAnother(request);
            if (others.isPresent()) {
                return new Result.Failed<>(Problems.notOwner(others.get(), seen.caller()), position);
            }
            var hold = seen.hold().get();
            if (seen.isOfBackup()) {
                return new Result.Failed<>(Problems.sessionOfBackup(hold.session()), position);
            }
            var remedy = hold.body() instanceof Hold one && one.keptUntil().isPresent()
                    ? "This hold has an end time. To extend it, repeat its request with a longer keepFor."
                    : "This hold belongs to session " + hold.session() + ". Renew that instead.";
            return seen.ownsSession()
                    ? new Result.Ok<>(hold.body(), position)
                    : new Result.Failed<>(Problems.of(ProblemType.HOLD_CONFLICT, remedy), position);
        });
    }

    // ---- locks

    /** Lists the locks that a session holds or waits for, by name. */
    public Result<LockPage> locks(PageRequest listing, RequestContext request) {
        return LOCKS.answer(
                listing, node, request, listed -> new LockPage(listed.map(ApiMapper::lock), listed.next()));
    }

    public Deferred<Result<Lock>> lock(String lock, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("lock", lock, LockName::new);
        var consistency = request.consistency(fields);
        fields.check();
        return node.read(
                        consistency,
                        state -> state.lock(name.orElseThrow()),
                        seen -> seen.holders().size() + seen.waiting().size() <= NodeClient.FEW,
                        request)
                .map(answer ->
                        node.result(answer, request, (seen, at) -> new Result.Ok<>(ApiMapper.lock(seen), at)));
    }

    /** Checks that a fencing token is that of a current holder. */
    public Deferred<Result<Result.Done>> check(String lock, Optional<String> fencingToken, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("lock", lock, LockName::new);
        var token = fields.requiredToken(fencingToken);
        var consistency = request.consistency(fields);
        fields.check();
        return node.read(
                        consistency,
                        state -> state.tokensOfHolders(name.orElseThrow()),
                        tokens -> tokens.size() <= NodeClient.FEW,
                        request)
                .map(answer -> node.result(answer, request, (tokens, at) -> check(tokens, token.orElseThrow(), at)));
    }

    private static Result<Result.Done> check(List<FencingToken> tokens, FencingToken token, Position position) {
        return tokens.contains(token)
                ? Result.done(position)
                : new Result.Failed<>(Problems.staleToken(tokens.stream().max(FencingToken::compareTo)), position);
    }

    /**
     * Takes a lock away from its holders. Their sessions stay open, except one that belongs to the hold alone. With a
     * fencing token, it does so only if a holder has that token: then a late or repeated request spares the next one.
     */
    public Result<Result.Done> breakLock(
            String lock, Optional<String> fencingToken, OperatorReason reason, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("lock", lock, LockName::new);
        var token = fields.fencingToken(fencingToken);
        reason.check(fields);
        fields.check();
        var result = node.command(reason.command(new Command.BreakLock(name.orElseThrow(), token)), request);
        return result instanceof Result.Failed<Result.Done>(var problem, var position, var known)
                ? new Result.Failed<>(Problems.ofBreak(problem), position, known)
                : result;
    }

    /** Shows which session waits for which, and the deadlocks. */
    public Result<Waits> waits(RequestContext request) {
        return node.show(new RequestValidation(), request, state -> state.waits(MOST_WAITS), LockService::waits);
    }

    private static Waits waits(WaitGraph graph) {
        return new Waits(
                graph.waits().stream()
                        .map(wait -> new Waits.Wait(
                                wait.session().toString(),
                                wait.lock().text(),
                                wait.hold().text(),
                                texts(wait.waitsFor())))
                        .toList(),
                graph.cycles().stream().map(LockService::texts).toList());
    }

    /** The position since which a lock is held; if nobody holds it, one after all others. */
    private static Position grantedAt(LockView lock) {
        return lock.holders().stream()
                .flatMap(hold -> hold.state() instanceof HoldView.State.Held held
                        ? Stream.of(held.position())
                        : Stream.empty())
                .findFirst()
                .orElse(new Position(Long.MAX_VALUE));
    }

    private static List<String> texts(List<SessionId> sessions) {
        return new MappedList<>(sessions, SessionId::toString);
    }
}

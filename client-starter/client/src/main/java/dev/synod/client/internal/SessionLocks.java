package dev.synod.client.internal;

import static dev.synod.client.internal.LongWait.ONE_WAIT;

import dev.synod.api.DurationText;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.ProblemType;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.Locks;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Acquires locks for this process's session. Each hold has an id of its own, and any thread may release it. */
public final class SessionLocks implements Locks {

    /** A scarce hold leaves a queue after this time, since the holder may need it. Each turn is twice as long. */
    private static final Duration FIRST_TURN = Duration.ofMillis(50);

    /** When to release a hold again whose request got no answer. Keep-alives find what is granted even later. */
    private static final List<Duration> RELEASE_AGAIN = List.of(Duration.ofMillis(100), Duration.ofSeconds(1));

    private static final Logger LOG = LoggerFactory.getLogger(SessionLocks.class);

    /** The most locks of which the log says that they are in use with another number of permits. */
    private static final int MOST_LOGGED = 100;

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Timers timers;
    private final Executor executor;
    private final IntSupplier depth;
    private final LockQueues queues;
    private final HoldQuota quota;
    private final TimedLocks timed;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Treats each request as that of a caller without a lock. */
    public SessionLocks(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor) {
        this(client, keeper, timers, executor, () -> 0);
    }

    /** @param depth tells how many locks the calling thread has */
    public SessionLocks(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor, IntSupplier depth) {
        this.client = client;
        this.keeper = keeper;
        this.timers = timers;
        this.executor = executor;
        this.depth = depth;
        queues = new LockQueues(timers);
        quota = new HoldQuota(timers);
        timed = new TimedLocks(client, keeper, timers, executor);
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, Duration wait) {
        return tryAcquire(lock, LockOptions.EXCLUSIVE, wait);
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait) {
        if (options.keepFor().isPresent() && !wait.isZero()) {
            throw new IllegalArgumentException("the lock " + lock + " has an end time, so its wait must be zero");
        }
        var releases = pendingReleases(List.of(lock));
        if (releases.stream().anyMatch(release -> !release.options().equals(options))) {
            PendingReleases.await(releases); // another mode may be a conflict
        }
        if (options.keepFor().isPresent()) {
            return timed.tryAcquire(lock, options.keepFor().get());
        }
        var held = take(new One(lock, options), wait);
        if (held.isPresent() || releases.isEmpty()) {
            return held;
        }
        PendingReleases.await(releases); // the request usually follows them, but may have overtaken one
        return take(new One(lock, options), Duration.ZERO);
    }

    private List<PendingReleases.Release> pendingReleases(Collection<String> locks) {
        return keeper.living().map(active -> active.releases().of(locks)).orElse(List.of());
    }

    @Override
    public Optional<HeldLock> tryAcquireAll(SortedSet<String> locks, Duration wait) {
        PendingReleases.await(pendingReleases(locks));
        return take(new Several(List.copyOf(locks)), wait);
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        PendingReleases.await(pendingReleases(List.of(lock)));
        return client.isCurrent(lock, fencingToken);
    }

    private Optional<HeldLock> take(Wanted wanted, Duration wait) {
        long end = timers.nanos() + Timers.finite(wait).toNanos();
        if (keeper.living().isEmpty()) {
            keeper.awaitFirstAnswer(); // or a short wait would fail at the start, although the cluster is healthy
        }
        int had = depth.getAsInt();
        // Each depth has its own permits: callers with fewer locks may wait for a hold in theirs.
        var queue = had == 0 ? wanted.name() : wanted.name() + " " + had;
        return queues.inTurn(queue, Timers.finite(wait), () -> takeUntil(wanted, had, end));
    }

    private Optional<HeldLock> takeUntil(Wanted wanted, int had, long end) {
        var turn = FIRST_TURN;
        while (true) {
            boolean isShortened = quota.take(had, left(end)) && turn.compareTo(left(end)) < 0;
            Optional<Held> granted = Optional.empty();
            try {
                var active = keeper.require(left(end));
                active.requireOpen();
                var acquiring = new Acquiring(wanted, active, isShortened ? timers.nanos() + turn.toNanos() : end);
                granted = acquiring.granted();
                if (granted.isPresent() || !acquiring.mayRepeat(end)) {
                    return granted.map(held -> held);
                }
                turn = isShortened && active.isAlive() ? turn.multipliedBy(2) : turn;
            } finally {
                granted.ifPresentOrElse(held -> held.onLost(quota::giveBack), quota::giveBack);
            }
        }
    }

    private Duration left(long end) {
        return Duration.ofNanos(Math.max(0, end - timers.nanos()));
    }

    /** One lock or several, and the requests to acquire and release them. */
    private interface Wanted {

        String name();

        default boolean hasLockDelay() {
            return false;
        }

        /** The fencing token; empty if the request is still in the queue. */
        Optional<Long> ask(String hold, String session, Duration wait, Optional<Boolean> queue);

        void release(String hold);
    }

    private final class One implements Wanted {

        private final String lock;
        private final LockOptions options;

        /** That of the options, or the number with which the lock is in use. */
        private int permits;

        One(String lock, LockOptions options) {
            this.lock = lock;
            this.options = options;
            permits = options.permits();
        }

        @Override
        public String name() {
            return lock;
        }

        @Override
        public boolean hasLockDelay() {
            return !options.lockDelay().isZero();
        }

        @Override
        public Optional<Long> ask(String hold, String session, Duration wait, Optional<Boolean> queue) {
            while (true) {
                var request = new HoldRequest(
                        Optional.of(session),
                        Optional.empty(),
                        Optional.empty(),
                        mode(),
                        options.mode() == Mode.PERMIT ? Optional.of(permits) : Optional.empty(),
                        Optional.of(options.lockDelay()).filter(delay -> !delay.isZero()).map(DurationText::format),
                        Optional.of(DurationText.format(wait)),
                        queue);
                try {
                    var answer = client.acquire(lock, hold, request);
                    return answer.state() == Hold.State.held ? answer.fencingToken() : Optional.empty();
                } catch (SynodException.Refused refused) {
                    useAsOthersDo(refused);
                }
            }
        }

        /**
         * While a deployment changes the number of permits, old and new processes work with the number in use. It can
         * change only when the lock is free.
         */
        private void useAsOthersDo(SynodException.Refused refused) {
            int inUse = Refusals.permitsInUse(refused).orElse(permits);
            if (options.mode() != Mode.PERMIT || inUse == permits) {
                throw refused;
            }
            permits = inUse;
            if (logged.size() < MOST_LOGGED && logged.add(lock)) {
                LOG.info(
                        "the lock " + lock + " is in use with " + inUse + " permits, not " + options.permits()
                                + ". This process uses it with " + inUse + " too, until it is free for a moment");
            }
        }

        private Optional<String> mode() {
            return switch (options.mode()) {
                case EXCLUSIVE -> Optional.empty();
                case SHARED -> Optional.of("shared");
                case PERMIT -> Optional.of("permit");
            };
        }

        @Override
        public void release(String hold) {
            client.release(lock, hold);
        }
    }

    private final class Several implements Wanted {

        private final List<String> locks;

        Several(List<String> locks) {
            this.locks = locks;
        }

        @Override
        public String name() {
            return String.join(",", locks);
        }

        @Override
        public Optional<Long> ask(String hold, String session, Duration wait, Optional<Boolean> queue) {
            var shares = locks.stream()
                    .map(lock -> new MultiHoldRequest.Share(Optional.of(lock), Optional.empty(), Optional.empty()))
                    .toList();
            var answer = client.acquireAll(
                    hold,
                    new MultiHoldRequest(
                            Optional.of(session),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(shares),
                            Optional.empty(),
                            Optional.of(DurationText.format(wait)),
                            queue));
            return answer.state() == Hold.State.held ? answer.fencingToken() : Optional.empty();
        }

        @Override
        public void release(String hold) {
            client.releaseAll(hold);
        }
    }

    /** The attempt to get one hold in one session: from the first request until it is granted or the wait ends. */
    private final class Acquiring {

        private final Wanted wanted;
        private final ActiveSession active;
        private final long end;
        private final String hold;

        /** A late duplicate of a request can take the hold out of the queue. */
        private boolean wasDequeued;

        Acquiring(Wanted wanted, ActiveSession active, long end) {
            this.wanted = wanted;
            this.active = active;
            this.end = end;
            hold = wanted instanceof Several ? active.late().nextSecretHold() : active.late().nextHold();
        }

        /** Empty if the lock is not free in time, if the hold has lost its place, or if the session is over. */
        Optional<Held> granted() {
            boolean isQueued = false;
            boolean hasWaited = false;
            try {
                while (active.isAlive()) {
                    var left = left(end);
                    boolean isLast = left.compareTo(ONE_WAIT) <= 0;
                    isQueued |= !isLast;
                    var token = isLast ? ask(Duration.ofMillis(left.toMillis()), Optional.empty()) : askAndStay();
                    if (token.isPresent()) {
                        return admitted(token.get());
                    }
                    hasWaited = true;
                }
                return Optional.empty();
            } catch (RuntimeException failed) {
                active.late().giveUp(hold);
                if (isRefusal(failed)) {
                    return Optional.empty();
                }
                boolean isForbidden =
                        failed instanceof SynodException.Refused refused && refused.type() == ProblemType.FORBIDDEN;
                if ((isQueued && !isForbidden) || failed instanceof SynodException.UnknownOutcome) {
                    // The hold may exist now or later, but nobody would release it.
                    release().inBackground();
                    RELEASE_AGAIN.forEach(this::releaseAfter);
                } else if (isForbidden && hasWaited) {
                    LOG.warn(
                            "this process has lost its right to the lock {} while it waited, and cannot leave the"
                                    + " queue. Give the right back, or release the hold {}: it will block the lock",
                            wanted.name(), hold);
                }
                throw failed;
            }
        }

        private Optional<Long> ask(Duration wait, Optional<Boolean> queue) {
            return active.clock().command(() -> wanted.ask(hold, active.session(), wait, queue));
        }

        /** One part of a long wait. If it passes without an answer, the next part asks for the same hold. */
        private Optional<Long> askAndStay() {
            return LongWait.part("the lock " + wanted.name(), timers, end, () -> ask(ONE_WAIT, Optional.of(true)));
        }

        /** Whether time is left, and the request was dequeued, gave up early, or ended with the session. */
        boolean mayRepeat(long callersEnd) {
            boolean isTimeOver = left(callersEnd).isZero();
            if (isTimeOver && !active.isAlive()) {
                throw new SynodException.Unavailable(
                        "this process lost its session while it waited for the lock " + wanted.name());
            }
            return !isTimeOver && (wasDequeued || end != callersEnd || !active.isAlive());
        }

        /** The first release may overtake the request for the hold, above all if this thread was interrupted. */
        private void releaseAfter(Duration delay) {
            timers.after(delay, () -> {
                if (active.isAlive()) {
                    executor.execute(() -> SessionKeeper.removeQuietly(() -> wanted.release(hold)));
                }
            });
        }

        /** Whether this answer means that nothing is held and nothing is in the queue. */
        private boolean isRefusal(RuntimeException failed) {
            if (SessionKeeper.hasEnded(failed)) {
                keeper.ended(active);
                return true;
            }
            if (!(failed instanceof SynodException.Refused refused)) {
                return false;
            }
            wasDequeued = refused.type() == ProblemType.HOLD_RELEASED;
            return wasDequeued || refused.type() == ProblemType.LOCK_UNAVAILABLE;
        }

        private Optional<Held> admitted(long token) {
            var held = new Held(this, token);
            if (active.admit(held)) {
                held.onLost(() -> active.late().giveUp(hold));
                return Optional.of(held);
            }
            release().inBackground();
            active.requireOpen();
            return Optional.empty();
        }

        private PersistentRelease release() {
            return new PersistentRelease("the lock " + wanted.name(), active, executor, () -> {
                active.clock().release(() -> wanted.release(hold));
                active.late().giveUp(hold);
            });
        }

        private void releaseNow() {
            release().now();
            quota.giveBack();
        }

        /** Sends this thread's causal context. If the first try fails, another thread goes on as this one would. */
        private void beginRelease(One one) {
            var begun = active.clock().send(() -> client.beginRelease(one.lock, hold));
            if (begun.isEmpty()) {
                releaseNow();
                return;
            }
            var known = CausalContextHolder.current();
            var over = active.releases().begin(one.lock, one.options);
            var unused = begun.get().whenComplete((isDone, failed) -> {
                if (failed == null && isDone) {
                    active.late().giveUp(hold);
                    quota.giveBack();
                    over.run();
                } else {
                    executor.execute(() -> {
                        try {
                            CausalContextHolder.runWith(known, this::releaseNow);
                        } finally {
                            over.run();
                        }
                    });
                }
            });
        }
    }

    private final class Held extends SessionLease implements HeldLock {

        private final Acquiring acquired;

        Held(Acquiring acquired, long token) {
            super(acquired.active, acquired.wanted.name(), token, executor);
            this.acquired = acquired;
        }

        @Override
        String loss() {
            return "lost the lock " + name();
        }

        @Override
        boolean hasLockDelay() {
            return acquired.wanted.hasLockDelay();
        }

        @Override
        boolean isIn(Set<String> holds) {
            return holds.contains(acquired.hold);
        }

        @Override
        boolean restsOn(String hold) {
            return acquired.hold.equals(hold);
        }

        @Override
        public void close() {
            close(acquired::releaseNow);
        }

        @Override
        public void closeInBackground() {
            close(acquired.wanted instanceof One one ? () -> acquired.beginRelease(one) : acquired::releaseNow);
        }

        private void close(Runnable release) {
            if (hasLockDelay() && !session().isAlive()) {
                session().end(); // before its timer notices that. A release would skip the delay
            } else if (giveBack()) {
                release.run();
            } else if (session().isKeptFor(this)) {
                acquired.release().inBackground(); // Synod may still be away
            }
            session().finished(this);
        }
    }
}

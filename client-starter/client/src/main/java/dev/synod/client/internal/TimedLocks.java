package dev.synod.client.internal;

import dev.synod.api.HoldRequest;
import dev.synod.api.ProblemType;
import dev.synod.client.HeldLock;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.TimedHold;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires locks that last until an end time. The process's session only asks for them: they stay valid without it.
 *
 * <p>Synod counts each time from the grant. This process counts from its first request, so it gives up first.
 *
 * <p>Spec: {@code TimedHolds.tla}.
 */
final class TimedLocks {

    private static final Logger LOG = LoggerFactory.getLogger(TimedLocks.class);

    /** How often a holder asks whether an operator has broken its lock. No keep-alive tells it. */
    private static final Duration CHECK = Duration.ofSeconds(3);

    /** Between the attempts to extend a lock. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Timers timers;
    private final Executor executor;

    TimedLocks(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor) {
        this.client = client;
        this.keeper = keeper;
        this.timers = timers;
        this.executor = executor;
    }

    /** Empty if the lock is not free now. */
    Optional<HeldLock> tryAcquire(String lock, Duration keepFor) {
        if (keeper.living().isEmpty()) {
            keeper.awaitFirstAnswer();
        }
        var active = keeper.require(Duration.ZERO);
        active.requireOpen();
        var request = new Request(lock, active.session());
        var time = wholeMillis(keepFor);
        try {
            var held = new Held(request, request.ask(time), time);
            held.checkLater();
            return Optional.of(held);
        } catch (SynodException.UnknownOutcome lost) {
            request.undo(time);
            throw lost;
        } catch (SynodException.Refused refused) {
            if (refused.type() == ProblemType.LOCK_UNAVAILABLE || refused.type() == ProblemType.HOLD_RELEASED) {
                return Optional.empty();
            }
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
                throw new SynodException.Unavailable("this process has lost its session", refused);
            }
            if (refused.followsUnknownOutcome()) {
                request.undo(time);
            }
            throw refused;
        }
    }

    /** Rounds up, as far as Synod allows. */
    private static Duration wholeMillis(Duration time) {
        return time.compareTo(HoldRequest.LONGEST_KEPT) > 0
                ? HoldRequest.LONGEST_KEPT
                : time.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
    }

    /** The request for one hold. */
    private final class Request {

        private final String lock;
        private final String session;
        private final String hold = UUID.randomUUID().toString();
        private final long sent = timers.nanos();

        Request(String lock, String session) {
            this.lock = lock;
            this.session = session;
        }

        /** Acquires or extends the hold, and returns its fencing token. */
        long ask(Duration keepFor) {
            return client.acquire(lock, hold, HoldRequest.keptFor(keepFor, session)).fencingToken().orElseThrow();
        }

        Duration age() {
            return Duration.ofNanos(timers.nanos() - sent);
        }

        /** Takes back a request without an answer. A release alone could overtake it, so it is settled first. */
        void undo(Duration keepFor) {
            persistent(keepFor, () -> {
                try {
                    ask(Duration.ZERO);
                } catch (SynodException.Refused settled) {
                    LOG.debug("the lock {} was not granted: {}", lock, settled.getMessage());
                }
                client.release(lock, hold);
            }).inBackground();
        }

        /** Repeats a release for as long as the hold can last. */
        PersistentRelease persistent(Duration keepFor, Runnable release) {
            return new PersistentRelease(
                    "the lock " + lock, timers, () -> age().compareTo(keepFor) < 0, executor, release);
        }
    }

    private final class Held implements HeldLock, TimedHold {

        private final Request request;
        private final long token;
        private final LeaseEnd end = new LeaseEnd(executor);
        private final AtomicBoolean isClosed = new AtomicBoolean();
        private final CompletableFuture<Boolean> released = new CompletableFuture<>();

        /** The time that Synod has confirmed. */
        private final AtomicReference<Duration> sure;

        /** The longest time that was asked for. */
        private final AtomicReference<Duration> asked;

        /** The time that the release keeps. */
        private final AtomicReference<Duration> least = new AtomicReference<>(Duration.ZERO);

        private volatile boolean mayCheck = true;

        Held(Request request, long token, Duration keepFor) {
            this.request = request;
            this.token = token;
            sure = new AtomicReference<>(keepFor);
            asked = new AtomicReference<>(keepFor);
        }

        private void checkLater() {
            var left = remaining();
            timers.after(left.compareTo(CHECK) < 0 ? left : CHECK, () -> executor.execute(this::check));
        }

        private void check() {
            if (!isValid()) {
                end.lose(() -> {});
                return;
            }
            try {
                if (mayCheck && !client.isCurrent(request.lock, token) && !isClosed.get()) {
                    takenAway();
                }
            } catch (SynodException e) {
                mayCheck = !(e instanceof SynodException.Refused refused && refused.type() == ProblemType.FORBIDDEN);
            }
            checkLater();
        }

        private void takenAway() {
            end.lose(() -> LOG.warn(
                    "lost the lock {} with fencing token {}: it was taken away in the cluster", request.lock, token));
        }

        @Override
        public boolean extendTo(long nanos) {
            var wanted = timeUntil(nanos);
            raise(asked, wanted);
            while (isValid() && wanted.compareTo(sure.get()) > 0) {
                try {
                    if (request.ask(wanted) != token) {
                        takenAway(); // and granted again, since the session has forgotten the hold
                    } else if (isValid()) {
                        raise(sure, wanted);
                    }
                } catch (SynodException.Refused refused) {
                    if (!Refusals.isOver(refused) && refused.type() != ProblemType.LOCK_UNAVAILABLE) {
                        throw refused;
                    }
                    takenAway();
                } catch (SynodException away) {
                    if (!pause()) {
                        return false;
                    }
                }
            }
            return isValid();
        }

        /** Returns false if the thread is interrupted. */
        private boolean pause() {
            // Work can outlast the application's context, and closed timers would never end the pause.
            var over = new CompletableFuture<Boolean>().completeOnTimeout(true, CHECK.toSeconds(), TimeUnit.SECONDS);
            timers.after(PAUSE, () -> over.complete(true));
            try {
                return timers.await(over);
            } catch (CompletionException interrupted) {
                return false;
            }
        }

        @Override
        public void keepUntil(long nanos) {
            raise(least, timeUntil(nanos));
        }

        private Duration timeUntil(long nanos) {
            return wholeMillis(Duration.ofNanos(nanos - request.sent));
        }

        private static void raise(AtomicReference<Duration> time, Duration to) {
            time.updateAndGet(before -> before.compareTo(to) < 0 ? to : before);
        }

        @Override
        public void onReleased(Runnable action) {
            var unused = released.thenRun(action);
        }

        @Override
        public void close() {
            if (!isClosed.compareAndSet(false, true)) {
                return;
            }
            end.release();
            request.persistent(asked.get(), () -> {
                if (least.get().compareTo(request.age()) > 0) {
                    client.release(request.lock, request.hold, least.get());
                } else {
                    client.release(request.lock, request.hold);
                }
                released.complete(true);
            }).now();
            if (!released.isDone()) {
                var left = asked.get().minus(request.age());
                timers.after(left.isNegative() ? Duration.ZERO : left, () -> released.complete(false));
            }
        }

        @Override
        public Optional<TimedHold> timed() {
            return Optional.of(this);
        }

        @Override
        public String name() {
            return request.lock;
        }

        @Override
        public long fencingToken() {
            return token;
        }

        @Override
        public boolean isValid() {
            return !remaining().isZero();
        }

        @Override
        public Duration remaining() {
            var left = sure.get().minus(request.age());
            return end.isOver() || left.isNegative() ? Duration.ZERO : left;
        }

        @Override
        public void onLost(Runnable action) {
            end.onLost(action);
        }
    }
}

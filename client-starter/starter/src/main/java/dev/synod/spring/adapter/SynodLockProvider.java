package dev.synod.spring.adapter;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.client.TimedHold;
import dev.synod.client.internal.Timers;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.transaction.LockUse;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Provides ShedLock's locks through Synod. The starter defines it as a bean, unless the application has its own.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 2 * * *")
 * @SchedulerLock(name = "month-end", lockAtMostFor = "2h", lockAtLeastFor = "5m")
 * public void book() { ... }
 * }</pre>
 *
 * <p>A lock lasts until its task ends or {@code lockAtMostFor} is over, and at least for {@code lockAtLeastFor}. The
 * cluster stores that end time, so the lock outlasts an outage of Synod, the session and the process. The wall clocks
 * of Synod's nodes measure it; that of the application is not used. With {@code
 * synod.client.bridge.shed-lock-ends-with-session}, a lock also ends with its session.
 *
 * <p>If work takes longer than {@code lockAtMostFor}, the lock is lost although the work continues; a warning is logged
 * at the end of the work. {@code LockExtender} and {@code KeepAliveLockProvider} extend the time. While Synod is away,
 * an extension waits until it is back or the lock is lost.
 *
 * <p>A lock is its thread's {@link CurrentLease} until it is unlocked, even if it is lost. So if you call {@link #lock}
 * yourself, unlock it in any case, also after a failed extension.
 */
public final class SynodLockProvider implements ExtensibleLockProvider, OwnedLock {

    private static final Logger LOG = LoggerFactory.getLogger(SynodLockProvider.class);

    private final Locks locks;
    private final LimitedHold.Timing timing;
    private final ShedLockNames names;
    private final Lifetime lifetime;

    /** Locks under which work is running, until they are unlocked or lost. */
    private final Set<LimitedHold> working = ConcurrentHashMap.newKeySet();

    private final PendingHolds pending = new PendingHolds();

    /** Locks with an end time that are unlocked, until Synod confirms it. Nothing else frees them early. */
    private final AtomicInteger unconfirmed = new AtomicInteger();

    /** Runs that were skipped since Synod last answered. */
    private final AtomicLong skipped = new AtomicLong();

    /**
     * Lock names are the prefix and ShedLock's name. Unlike the starter's provider, this one has no namespace, and
     * shares them with all applications that have the same prefix. A shutdown waits for the jobs only if this provider
     * is a bean. To wrap one, use {@link SynodLockProviderSupplier}.
     *
     * @hidden
     */
    public SynodLockProvider(Locks locks, Timers timers, Executor executor, String prefix) {
        this(locks, timers, executor, prefix, Lifetime.OF_ITS_TIMES);
    }

    /**
     * The same with locks that may also end with the session.
     *
     * @hidden
     */
    public SynodLockProvider(Locks locks, Timers timers, Executor executor, String prefix, Lifetime lifetime) {
        this(locks, timers, executor, new ShedLockNames(prefix, Optional.empty()), lifetime);
    }

    SynodLockProvider(Locks locks, Timers timers, Executor executor, ShedLockNames names, Lifetime lifetime) {
        this.lifetime = lifetime;
        this.locks = locks;
        timing = new LimitedHold.Timing(timers, executor);
        this.names = names;
    }

    /** How long a lock can last. */
    public enum Lifetime {
        /** As long as {@code lockAtMostFor} and {@code lockAtLeastFor} say. */
        OF_ITS_TIMES,
        /** The same, but no longer than the session of its process. */
        OF_THE_SESSION
    }

    /**
     * Acquires the lock, if it is free now. Also returns empty if Synod is unavailable, and warns once for each outage.
     *
     * @throws SynodException if Synod refuses the request, as when another application uses the name, or if its answer
     *     is lost
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return keep(configuration).map(kept -> kept);
    }

    Optional<Kept> keep(LockConfiguration configuration) {
        long asked = timing.timers().nanos();
        var options = switch (lifetime) {
            case OF_ITS_TIMES -> LockOptions.keptFor(configuration.getLockAtMostFor());
            case OF_THE_SESSION -> LockOptions.EXCLUSIVE;
        };
        return tryAcquire(configuration.getName(), options).map(held -> begun(held, configuration, asked));
    }

    private Optional<HeldLock> tryAcquire(String job, LockOptions options) {
        try {
            var held = locks.tryAcquire(names.use(job), options, Duration.ZERO);
            long runs = skipped.getAndSet(0);
            if (runs > 0) {
                LOG.warn("Synod is available again, but ShedLock's jobs have skipped runs: {}", runs);
            }
            return held;
        } catch (SynodException.Unavailable away) {
            LOG.atLevel(skipped.getAndIncrement() == 0 ? Level.WARN : Level.DEBUG).log(
                    "ShedLock's job {} is skipped, and so are all others until Synod is available: {}",
                    job,
                    away.getMessage());
            return Optional.empty();
        }
    }

    private Kept begun(HeldLock held, LockConfiguration configuration, long asked) {
        if (held instanceof LockUse use) {
            use.allowLateCommits(); // ShedLock lets a job go on after lockAtMostFor
        }
        // If its transaction had the lock before, it has the end time of that first use.
        held.timed().ifPresent(timed -> timed.extendTo(after(asked, configuration.getLockAtMostFor())));
        var hold = new LimitedHold(held, timing);
        working.add(hold);
        hold.onLost(() -> working.remove(hold));
        hold.limit(configuration.getLockAtMostFor());
        return new Kept(hold, held.timed(), configuration, ThreadLeases.locked(hold), asked);
    }

    private static long after(long nanos, Duration time) {
        return nanos + Timers.finite(time).toNanos();
    }

    /** Number of locks under which work is running or has yet to commit, or whose unlock is under way. */
    @Override
    public int held() {
        return (int) working.stream().filter(LimitedHold::isValid).count() + pending.count() + unconfirmed.get();
    }

    /**
     * A lock that can be unlocked before it may be released. Unlike ShedLock's {@code AbstractSimpleLock}, it can be
     * unlocked after a failed extension. The work continues until then, and needs its stale token to be rejected.
     */
    final class Kept implements SimpleLock {

        private final LimitedHold hold;
        private final Optional<TimedHold> timed;
        private final LockConfiguration configuration;
        private final Runnable unlocked;
        private final long begun;
        private volatile boolean isOver;

        Kept(
                LimitedHold hold,
                Optional<TimedHold> timed,
                LockConfiguration configuration,
                Runnable unlocked,
                long begun) {
            this.hold = hold;
            this.timed = timed;
            this.begun = begun;
            this.configuration = configuration;
            this.unlocked = unlocked;
        }

        private void requireNotOver() {
            if (isOver) {
                throw new IllegalStateException("the lock " + hold.name() + " was already unlocked or extended");
            }
        }

        /** What is left of {@code lockAtLeastFor}. */
        private Duration rest() {
            var least = Timers.finite(configuration.getLockAtLeastFor());
            var rest = least.minusNanos(timing.timers().nanos() - begun);
            return rest.isNegative() ? Duration.ZERO : rest;
        }

        @Override
        public void unlock() {
            requireNotOver();
            isOver = true;
            timed.ifPresentOrElse(this::prepareRelease, () -> pending.add(hold));
            working.remove(hold);
            unlocked.run();
            if (!rest().isZero() && hold.isValid()) {
                keepForTheRest();
            } else if (!hold.giveBack()) {
                LOG.warn(
                        "the lock {} with fencing token {} was lost before its work ended, and another process may have"
                                + " held it since. Set lockAtMostFor to more than the longest run, or extend the lock",
                        hold.name(),
                        hold.fencingToken());
            }
        }

        /** Unlocks it without {@code lockAtLeastFor}, since its job has not run. */
        void unlockUnused() {
            var atOnce = new LockConfiguration(
                    ClockProvider.now(), configuration.getName(), configuration.getLockAtMostFor(), Duration.ZERO);
            new Kept(hold, timed, atOnce, unlocked, begun).unlock();
        }

        private void prepareRelease(TimedHold end) {
            end.keepUntil(after(begun, configuration.getLockAtLeastFor()));
            if (hold.isValid()) {
                unconfirmed.incrementAndGet();
                end.onReleased(unconfirmed::decrementAndGet);
            }
        }

        /** Releases it only after the transaction, which would get the lock again as long as it has a release due. */
        private void keepForTheRest() {
            if (timed.isPresent()) {
                TransactionEnd.afterCompletion(status -> hold.giveBack());
                return;
            }
            hold.limit(ChronoUnit.FOREVER.getDuration()); // the commit may come after lockAtMostFor
            TransactionEnd.afterCompletion(
                    status -> timing.timers().after(rest(), () -> timing.executor().execute(hold::giveBack)));
        }

        @Override
        public Optional<SimpleLock> extend(Duration atMost, Duration atLeast) {
            requireNotOver();
            var extended = new LockConfiguration(ClockProvider.now(), configuration.getName(), atMost, atLeast);
            long asked = timing.timers().nanos();
            if (!hold.isValid() || timed.filter(end -> !end.extendTo(after(asked, atMost))).isPresent()) {
                return Optional.empty();
            }
            hold.limit(atMost);
            if (!hold.isValid()) {
                return Optional.empty();
            }
            isOver = true;
            return Optional.of(new Kept(hold, timed, extended, unlocked, asked));
        }
    }
}

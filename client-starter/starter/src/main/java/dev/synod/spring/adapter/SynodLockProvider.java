package dev.synod.spring.adapter;

import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.client.Timers;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.transaction.TransactionEnd;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Provides ShedLock's locks through Synod. {@code lockAtMostFor} and {@code lockAtLeastFor} count from the time the
 * lock is acquired, by this process's monotonic clock. The wall clock is not used.
 *
 * <p>If a process dies, its locks end with its session, even if {@code lockAtMostFor} is longer. If work takes longer
 * than {@code lockAtMostFor}, the lock is lost although the work continues; a warning is logged at the end of the work.
 * {@code LockExtender} extends the time. If the work ends before {@code lockAtLeastFor}, the lock is released only
 * after that time, or earlier if the process stops or dies. A lock only prevents two runs at the same time: to have
 * each firing run by one process, use {@code @OncePerCluster}.
 *
 * <p>A lock is its thread's {@link CurrentLease} until it is unlocked, even if it is lost. So if you call {@link #lock}
 * yourself, unlock it in any case, also after a failed extension.
 */
public final class SynodLockProvider implements ExtensibleLockProvider, OwnedLock {

    private static final Logger LOG = LoggerFactory.getLogger(SynodLockProvider.class);

    private final Locks locks;
    private final LimitedHold.Timing timing;
    private final LockNames names;

    /** Locks under which work is running, until they are unlocked or lost. */
    private final Set<LimitedHold> working = ConcurrentHashMap.newKeySet();

    private final PendingHolds pending = new PendingHolds();

    /** Runs that were skipped since Synod last answered. */
    private final AtomicLong skipped = new AtomicLong();

    /**
     * Lock names are the prefix and ShedLock's name. Applications with the same prefix in one cluster share them. A
     * shutdown waits for the jobs only if this provider is a bean. To wrap one, use {@link SynodLockProviderSupplier}.
     */
    public SynodLockProvider(Locks locks, Timers timers, Executor executor, String prefix) {
        this.locks = locks;
        timing = new LimitedHold.Timing(timers, executor);
        names = new LockNames(prefix);
    }

    /**
     * Acquires the lock, if it is free now. Also returns empty if Synod is unavailable, and warns once for each outage.
     *
     * @throws SynodException if Synod refuses the request, or its answer is lost
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return tryAcquire(configuration.getName()).map(held -> begun(new LimitedHold(held, timing), configuration));
    }

    private Optional<HeldLock> tryAcquire(String job) {
        try {
            var held = locks.tryAcquire(names.of(job), Duration.ZERO);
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

    private SimpleLock begun(LimitedHold hold, LockConfiguration configuration) {
        working.add(hold);
        hold.onLost(() -> working.remove(hold));
        hold.limit(configuration.getLockAtMostFor());
        return new Kept(hold, configuration, CurrentLease.locked(hold));
    }

    /** Number of locks under which work is running or has yet to commit, without lost ones. */
    @Override
    public int held() {
        return (int) working.stream().filter(LimitedHold::isValid).count() + pending.count();
    }

    /**
     * A lock that can be unlocked before it may be released. Unlike ShedLock's {@code AbstractSimpleLock}, it can be
     * unlocked after a failed extension. The work continues until then, and needs its stale token to be rejected.
     */
    private final class Kept implements SimpleLock {

        private final LimitedHold hold;
        private final LockConfiguration configuration;
        private final Runnable unlocked;
        private final long begun = timing.timers().nanos();
        private volatile boolean isOver;

        Kept(LimitedHold hold, LockConfiguration configuration, Runnable unlocked) {
            this.hold = hold;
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
            pending.add(hold);
            working.remove(hold);
            unlocked.run();
            if (!rest().isZero() && hold.isValid()) {
                hold.limit(ChronoUnit.FOREVER.getDuration()); // the commit may come after lockAtMostFor
                TransactionEnd.afterCompletion(status -> timing.timers()
                        .after(rest(), () -> timing.executor().execute(hold::giveBack)));
            } else if (!hold.giveBack()) {
                LOG.warn(
                        "the lock {} with fencing token {} was lost before its work ended, and another process may have"
                                + " held it since. Set lockAtMostFor to more than the longest run, or extend the lock",
                        hold.name(),
                        hold.fencingToken());
            }
        }

        @Override
        public Optional<SimpleLock> extend(Duration atMost, Duration atLeast) {
            requireNotOver();
            var extended = new LockConfiguration(ClockProvider.now(), configuration.getName(), atMost, atLeast);
            hold.limit(atMost);
            if (!hold.isValid()) {
                return Optional.empty();
            }
            isOver = true;
            return Optional.of(new Kept(hold, extended, unlocked));
        }
    }
}

package dev.synod.spring.adapter;

import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.client.Timers;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.transaction.TransactionEnd;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides ShedLock's locks through Synod. {@code lockAtMostFor} and {@code lockAtLeastFor} count from the time the
 * lock is acquired, by this process's monotonic clock. The wall clock is not used.
 *
 * <p>If a process dies, its locks end with its session, even if {@code lockAtMostFor} is longer. If work takes longer
 * than {@code lockAtMostFor}, the lock is lost although the work continues; a warning is logged at the end of the work.
 * {@code LockExtender} extends the time. If the work ends before {@code lockAtLeastFor}, the lock is released only
 * after that time, or earlier if the process stops or dies. A lock only prevents two runs at the same time: to have
 * each firing run by one process, use {@code @OncePerCluster}.
 */
public final class SynodLockProvider implements ExtensibleLockProvider, OwnedLock {

    private static final Logger LOG = LoggerFactory.getLogger(SynodLockProvider.class);

    private final Locks locks;
    private final LimitedHold.Timing timing;
    private final LockNames names;

    /** Locks under which work is running, each with the action for its end. */
    private final Map<LimitedHold, Runnable> working = new ConcurrentHashMap<>();

    private final PendingHolds pending = new PendingHolds();

    /** Lock names are the prefix and ShedLock's name. Applications with the same prefix in one cluster share them. */
    public SynodLockProvider(Locks locks, Timers timers, Executor executor, String prefix) {
        this.locks = locks;
        timing = new LimitedHold.Timing(timers, executor);
        names = new LockNames(prefix);
    }

    /**
     * Acquires the lock, if it is free now.
     *
     * @throws SynodException if Synod cannot be reached; nothing is locked
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return locks.tryAcquire(names.of(configuration.getName()), Duration.ZERO)
                .map(held -> begun(new LimitedHold(held, timing), configuration));
    }

    private SimpleLock begun(LimitedHold hold, LockConfiguration configuration) {
        working.put(hold, CurrentLease.locked(hold));
        return limited(hold, configuration);
    }

    private SimpleLock limited(LimitedHold hold, LockConfiguration configuration) {
        hold.limit(configuration.getLockAtMostFor());
        return new Kept(hold, configuration);
    }

    /** Number of locks under which work is running or has yet to commit, without lost ones. */
    @Override
    public int held() {
        return (int) working.keySet().stream().filter(LimitedHold::isValid).count() + pending.count();
    }

    /** A lock that can be unlocked before it may be released. ShedLock ensures that it is unlocked once. */
    private final class Kept extends AbstractSimpleLock {

        private final LimitedHold hold;
        private final long begun = timing.timers().nanos();

        Kept(LimitedHold hold, LockConfiguration configuration) {
            super(configuration);
            this.hold = hold;
        }

        private void end() {
            Optional.ofNullable(working.remove(hold)).ifPresent(Runnable::run);
        }

        /** What is left of {@code lockAtLeastFor}. */
        private Duration rest() {
            var least = Timers.finite(lockConfiguration.getLockAtLeastFor());
            var rest = least.minusNanos(timing.timers().nanos() - begun);
            return rest.isNegative() ? Duration.ZERO : rest;
        }

        @Override
        protected void doUnlock() {
            pending.add(hold);
            end();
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
        protected Optional<SimpleLock> doExtend(LockConfiguration newConfiguration) {
            if (hold.isValid()) {
                return Optional.of(limited(hold, newConfiguration));
            }
            // ShedLock does not unlock a lock that could not be extended.
            end();
            return Optional.empty();
        }
    }
}

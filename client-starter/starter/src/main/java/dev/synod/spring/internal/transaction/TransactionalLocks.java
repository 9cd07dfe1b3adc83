package dev.synod.spring.internal.transaction;

import dev.synod.client.HeldLock;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Locks;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.jpa.Versions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Keeps released locks until the transaction of the releasing thread has ended: other holders would not see what it has
 * written. Annotated calls, and code that asks for a lock again in the same transaction, share the hold that their
 * thread has. They do not wait for themselves.
 *
 * <p>A lock that was acquired here and not released yet is not shared with annotated calls, since any thread may
 * release it. They wait for it as other processes do.
 *
 * <p>A grant refreshes the JPA entities that the thread has loaded, and fails if the thread would still read old data:
 * see {@link dev.synod.spring.DistributedLock}.
 */
public final class TransactionalLocks implements Locks {

    private final Locks locks;

    /** Tells locks of the same name apart, if the process has several clients. */
    private final Object cluster;

    /** The holds of all threads. */
    private final Set<SharedHold> granted;

    private TransactionalLocks(Locks locks, Object cluster, Set<SharedHold> granted) {
        this.locks = locks;
        this.cluster = cluster;
        this.granted = granted;
    }

    /** These locks, kept until the transaction has ended. */
    public static TransactionalLocks of(Locks locks) {
        return locks instanceof TransactionalLocks already
                ? already
                : new TransactionalLocks(locks, locks, ConcurrentHashMap.newKeySet());
    }

    /** The same with other locks behind them, for example observed ones. */
    public TransactionalLocks behind(UnaryOperator<Locks> wrapper) {
        return new TransactionalLocks(wrapper.apply(locks), cluster, granted);
    }

    @Override
    public TransactionalLocks writtenAs(String template) {
        return new TransactionalLocks(locks.writtenAs(template), cluster, granted);
    }

    /**
     * Acquires an exclusive lock. Returns empty if it is not free within {@code wait}.
     *
     * @throws LeaseLostException if this thread's transaction had the lock and has lost it
     */
    @Override
    public Optional<HeldLock> tryAcquire(String lock, Duration wait) {
        return tryAcquire(lock, LockOptions.EXCLUSIVE, wait);
    }

    /**
     * Acquires a lock as the options say. If the thread shares a hold that it has, the options of that hold remain.
     *
     * @throws IllegalStateException if this thread has the lock itself in a mode that excludes this one
     * @throws LeaseLostException if this thread's transaction had the lock and has lost it
     */
    @Override
    public Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait) {
        return take(new TreeSet<>(List.of(lock)), options, wait, false)
                .map(use -> options.mode() == Mode.PERMIT ? use : refreshed(use));
    }

    @Override
    public Optional<HeldLock> tryAcquireAll(SortedSet<String> names, Duration wait) {
        return take(names, LockOptions.EXCLUSIVE, wait, false).map(TransactionalLocks::refreshed);
    }

    /** As {@link #tryAcquire}, for an annotated call, whose hold the calls inside it may share. Refreshes nothing. */
    public Optional<LockUse> tryAcquireForCall(String lock, LockOptions options, Duration wait) {
        return take(new TreeSet<>(List.of(lock)), options, wait, true);
    }

    /** The same for a call that will use {@link EarlierReads#refresh} when its transaction has begun. */
    public Optional<LockUse> tryAcquireForData(String lock, LockOptions options, Duration wait, Versions versions) {
        return tryAcquireForCall(lock, options, wait).map(use -> prepared(use, () -> use.protectData(versions)));
    }

    private static HeldLock refreshed(LockUse use) {
        return prepared(use, () -> {
            use.protectData(Versions.KEEP);
            EarlierReads.refresh();
        });
    }

    private static LockUse prepared(LockUse use, Runnable preparation) {
        try {
            preparation.run();
            return use;
        } catch (RuntimeException | Error failed) {
            use.release();
            throw failed;
        }
    }

    @Override
    public HeldLock acquire(String lock, Duration wait) {
        return tryAcquire(lock, wait).orElseThrow(() -> unavailable(lock, wait));
    }

    /** Says so if this process has the lock itself. */
    public LockUnavailableException unavailable(String lock, Duration wait) {
        if (isExclusive(LockUse.ofThread().stream().map(LockUse::hold), lock)) {
            return new LockUnavailableException(
                    lock, wait, "this thread has acquired it itself and not released it");
        }
        return isExclusive(granted.stream(), lock)
                ? new LockUnavailableException(
                        lock,
                        wait,
                        "another thread of this process has it, and only calls in one thread or with one Reactor"
                                + " context share a lock")
                : new LockUnavailableException(lock, wait);
    }

    private boolean isExclusive(Stream<SharedHold> holds, String lock) {
        return holds.filter(hold -> hold.options().permits() == 1)
                .anyMatch(hold -> hold.hasAny(cluster, Set.of(lock)) && hold.held().isValid());
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        return locks.isCurrent(lock, fencingToken);
    }

    /** Shares what the thread has of these locks, and asks the cluster for the others. */
    private Optional<LockUse> take(
            SortedSet<String> names, LockOptions options, Duration wait, boolean isOfCall) {
        TransactionEnd.requireKnown();
        long deadline = System.nanoTime() + Timers.finite(wait).toNanos();
        var parts = new ArrayList<SharedHold>();
        var missing = new TreeSet<>(names);
        boolean isTaken = false;
        try {
            for (var uses = LockUse.ofThread().iterator(); !missing.isEmpty() && uses.hasNext(); ) {
                var own = uses.next();
                var hold = own.hold();
                if (!own.isShareable() || !hold.hasAny(cluster, missing)) {
                    continue;
                }
                hold.requireAllows(options);
                // If the work of a permit continues elsewhere, new work needs another permit.
                boolean isPermit = options.mode() == Mode.PERMIT;
                if (own.isAroundSubscription() ? hold.joinWork() : hold.join(isPermit ? System.nanoTime() : deadline)) {
                    parts.add(hold);
                    missing.removeAll(hold.locks());
                } else if (!isPermit && !hold.isReleased()) {
                    return Optional.empty();
                }
            }
            if (!missing.isEmpty()) {
                EarlierReads.releaseIdleConnections();
                var left = parts.isEmpty() ? wait : Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
                var answer = missing.size() == 1
                        ? locks.tryAcquire(missing.first(), options, left)
                        : locks.tryAcquireAll(missing, left);
                if (answer.isEmpty()) {
                    return Optional.empty();
                }
                var hold = new SharedHold(cluster, answer.get(), missing, options, granted::remove);
                granted.add(hold);
                parts.add(hold);
            }
            // The wait for the last part may have outlasted the others.
            parts.subList(0, Math.max(0, parts.size() - 1)).forEach(part -> part.held().requireValid());
            isTaken = true;
        } finally {
            if (!isTaken) {
                parts.forEach(SharedHold::leave);
            }
        }
        var name = String.join(",", names);
        var hold = parts.size() == 1
                ? parts.get(0)
                : new SharedHold(cluster, new JoinedHolds(name, parts), names, options, released -> {});
        if (isOfCall && options.mode() != Mode.PERMIT && TransactionEnd.afterOuter().isPresent()) {
            hold.keep(); // the call's own use ends with the newest transaction
            new LockUse(name, hold, true).close();
        }
        LockingRequest.note();
        var use = new LockUse(name, hold, isOfCall);
        if (!isOfCall) {
            CommitGuard.dependOn(use);
        }
        return Optional.of(use);
    }

    /**
     * Locks of which the thread had some before.
     *
     * @param parts users of each, to be released together
     */
    private record JoinedHolds(String name, List<SharedHold> parts) implements HeldLock {

        /** The newest, so that it is larger than that of each earlier holder of all these locks. */
        @Override
        public long fencingToken() {
            return parts.stream()
                    .mapToLong(part -> part.held().fencingToken())
                    .max()
                    .orElseThrow();
        }

        /** With the newest token in the guard row of an older part, that part's other users would be stale. */
        @Override
        public SortedMap<String, Long> fencingTokens() {
            var tokens = new TreeMap<String, Long>();
            parts.forEach(part -> tokens.putAll(part.held().fencingTokens()));
            return tokens;
        }

        @Override
        public boolean isValid() {
            return parts.stream().allMatch(part -> part.held().isValid());
        }

        @Override
        public Duration remaining() {
            return parts.stream()
                    .map(part -> part.held().remaining())
                    .min(Duration::compareTo)
                    .orElseThrow();
        }

        @Override
        public void onLost(Runnable action) {
            var isTold = new AtomicBoolean();
            parts.forEach(part -> part.held().onLost(() -> {
                if (isTold.compareAndSet(false, true)) {
                    action.run();
                }
            }));
        }

        @Override
        public void close() {
            parts.forEach(SharedHold::leave);
        }
    }
}

package dev.synod.spring.aop;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Partition;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.transaction.LockUse;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the lease under which the current thread works. Scheduled methods, which have no parameters, get their run
 * here.
 *
 * <p>The lease comes from the innermost annotation or from {@link #with}. Without these, it is that of the last lock
 * which the thread has acquired through Spring Integration, ShedLock or {@code java.util.concurrent.locks.Lock}. Shared
 * locks and permits do not count, since their fencing tokens do not order writes.
 */
public final class CurrentLease {

    private static final ThreadLocal<@Nullable Scope> CURRENT = new ThreadLocal<>();

    private static final ThreadLocal<Deque<Lease>> LOCKED = ThreadLocal.withInitial(ConcurrentLinkedDeque::new);

    private CurrentLease() {}

    /**
     * A lease of the thread, and those of the calls around it.
     *
     * @param encloses false for a publisher's lease: its thread may also run the subscriber's next steps
     */
    record Scope(Lease lease, boolean encloses, @Nullable Scope outer) {}

    /** The current lease; empty if there is none. */
    public static Optional<Lease> current() {
        return Optional.ofNullable(CURRENT.get())
                .map(Scope::lease)
                .or(() -> Optional.ofNullable(LOCKED.get().peekLast()));
    }

    /**
     * Checks the leases of the annotations and of {@link #with} around the current one. Work that has lost one of them
     * must not use the current token: that may be newer than the token of the process that has taken the work over.
     * Shared locks, permits and the leases of publishers do not count.
     *
     * @throws LeaseLostException if one of them is no longer valid, except for a lock that was released
     */
    public static void requireEnclosingValid() {
        var current = CURRENT.get();
        for (var scope = current == null ? null : current.outer(); scope != null; scope = scope.outer()) {
            var lease = scope.lease();
            if (scope.encloses() && !lease.isValid() && !(lease instanceof LockUse lock && lock.isClosed())) {
                throw new LeaseLostException(lease.name(), lease.fencingToken());
            }
        }
    }

    /** The lease of the innermost annotation or {@link #with}, and those around it that enclose it. */
    public static Stream<Lease> ofCalls() {
        return Stream.ofNullable(CURRENT.get())
                .flatMap(innermost -> Stream.concat(
                        Stream.of(innermost),
                        Stream.iterate(innermost.outer(), Objects::nonNull, Scope::outer).filter(Scope::encloses)))
                .map(Scope::lease);
    }

    /**
     * The fencing token of the current lease: write it beside the data that the lease protects.
     *
     * @throws IllegalStateException if there is no lease
     */
    public static long fencingToken() {
        return current()
                .orElseThrow(() -> missing("lock, lead or run", "@DistributedLock, @LeaderOnly or @OncePerCluster"))
                .fencingToken();
    }

    /**
     * The run of an {@code @OncePerCluster} method, which knows its firing time and its attempt.
     *
     * @throws IllegalStateException if the current lease is no run, for example because it is a lock inside the run
     */
    public static ClaimedRun run() {
        return current()
                .filter(ClaimedRun.class::isInstance)
                .map(ClaimedRun.class::cast)
                .orElseThrow(() -> missing("run", "@OncePerCluster"));
    }

    /** The run in which this thread works, also if it has taken a lock since; empty if there is none. */
    public static Optional<ClaimedRun> innermostRun() {
        for (var scope = CURRENT.get(); scope != null; scope = scope.outer()) {
            if (scope.lease() instanceof ClaimedRun run) {
                return Optional.of(run);
            }
        }
        return Optional.empty();
    }

    /**
     * The key for which a {@code @Partitioned} method runs, also if the thread has taken a lock since.
     *
     * @throws IllegalStateException if there is none
     */
    public static Partition partition() {
        return innermostPartition().orElseThrow(() -> missing("partition", "@Partitioned"));
    }

    /** As {@link #partition}; empty if there is none. */
    public static Optional<Partition> innermostPartition() {
        for (var scope = CURRENT.get(); scope != null; scope = scope.outer()) {
            if (scope.lease() instanceof Partition partition) {
                return Optional.of(partition);
            }
        }
        return Optional.empty();
    }

    private static IllegalStateException missing(String lease, String annotations) {
        return new IllegalStateException("this thread works under no " + lease + ". Ask for it in a method with "
                + annotations + ", in the thread that called the method");
    }

    /** Work that returns a result or throws {@code E}. */
    @FunctionalInterface
    public interface LeasedWork<T extends @Nullable Object, E extends Exception> {

        T call() throws E;
    }

    /** Runs {@code work} under a lease, as an annotation would. */
    public static <T extends @Nullable Object, E extends Exception> T with(Lease lease, LeasedWork<T, E> work)
            throws E {
        var outer = enter(lease, true);
        try {
            return work.call();
        } finally {
            leave(outer);
        }
    }

    /**
     * Called if the thread has acquired a lock. Run the result when the lock is released, in any thread and any order.
     */
    public static Runnable locked(Lease lock) {
        var locked = LOCKED.get();
        locked.addLast(lock);
        return () -> locked.remove(lock);
    }

    /** Sets the current lease of a call. Pass the result, the leases before it, to {@link #leave}. */
    static @Nullable Scope enter(LeaseInvocation call, Lease lease) {
        boolean encloses = call.end().returned() != ReturnKind.PUBLISHER;
        return call.source().isExclusive() ? enter(lease, encloses) : CURRENT.get();
    }

    private static @Nullable Scope enter(Lease lease, boolean encloses) {
        var outer = CURRENT.get();
        CURRENT.set(new Scope(lease, encloses, outer));
        return outer;
    }

    /** The leases of the current thread. */
    static @Nullable Scope scope() {
        return CURRENT.get();
    }

    /** The leases from before this scope if the current thread is in it; otherwise those that the thread has. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Scope outside(@Nullable Scope scope) {
        for (var each = CURRENT.get(); each != null; each = each.outer()) {
            if (each == scope) {
                return each.outer();
            }
        }
        return CURRENT.get();
    }

    static void runIn(@Nullable Scope scope, Runnable step) {
        var before = CURRENT.get();
        leave(scope);
        try {
            step.run();
        } finally {
            leave(before);
        }
    }

    static void leave(@Nullable Scope outer) {
        if (outer == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(outer);
        }
    }
}

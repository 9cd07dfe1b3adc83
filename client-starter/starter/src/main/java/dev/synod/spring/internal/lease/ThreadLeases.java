package dev.synod.spring.internal.lease;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.spring.internal.transaction.LockUse;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The leases of the current thread: those of its annotated calls, and the locks that it has taken in code. */
public final class ThreadLeases {

    private static final ThreadLocal<@Nullable Scope> CURRENT = new ThreadLocal<>();

    private static final ThreadLocal<Deque<Lease>> LOCKED = ThreadLocal.withInitial(ConcurrentLinkedDeque::new);

    private ThreadLeases() {}

    /**
     * A lease of the thread, and those of the calls around it.
     *
     * @param encloses false for a publisher's lease: its thread may also run the subscriber's next steps
     */
    public record Scope(Lease lease, boolean encloses, @Nullable Scope outer) {}

    /** The current lease; empty if there is none. */
    public static Optional<Lease> current() {
        return Optional.ofNullable(CURRENT.get())
                .map(Scope::lease)
                .or(() -> Optional.ofNullable(LOCKED.get().peekLast()));
    }

    /**
     * Checks the leases of the annotations and of {@code CurrentLease.with} around the current one. Work that has lost
     * one of them must not use the current token: that may be newer than the token of the process that has taken the
     * work over. Shared locks, permits and the leases of publishers do not count.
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

    /** The lease of the innermost annotation or {@code CurrentLease.with}, and those around it that enclose it. */
    public static Stream<Lease> ofCalls() {
        return Stream.ofNullable(CURRENT.get())
                .flatMap(innermost -> Stream.concat(
                        Stream.of(innermost),
                        Stream.iterate(innermost.outer(), Objects::nonNull, Scope::outer).filter(Scope::encloses)))
                .map(Scope::lease);
    }

    /** The innermost lease of this kind, such as a run, also if the thread has taken a lock since. */
    public static <L extends Lease> Optional<L> innermost(Class<L> kind) {
        for (var scope = CURRENT.get(); scope != null; scope = scope.outer()) {
            if (kind.isInstance(scope.lease())) {
                return Optional.of(kind.cast(scope.lease()));
            }
        }
        return Optional.empty();
    }

    /**
     * Called if the thread has acquired a lock. Run the result when the lock is released, in any thread and any order.
     */
    public static Runnable locked(Lease lock) {
        var locked = LOCKED.get();
        locked.addLast(lock);
        return () -> locked.remove(lock);
    }

    /** Sets the current lease. Pass the result, the leases before it, to {@link #leave}. */
    public static @Nullable Scope enter(Lease lease) {
        return enter(lease, true);
    }

    /** As {@link #enter(Lease)}, for a publisher's lease, which encloses no other. */
    public static @Nullable Scope enterForPublisher(Lease lease) {
        return enter(lease, false);
    }

    private static @Nullable Scope enter(Lease lease, boolean encloses) {
        var outer = CURRENT.get();
        CURRENT.set(new Scope(lease, encloses, outer));
        return outer;
    }

    /** The leases of the current thread. */
    public static @Nullable Scope scope() {
        return CURRENT.get();
    }

    /** The leases from before this scope if the current thread is in it; otherwise those that the thread has. */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable Scope outside(@Nullable Scope scope) {
        for (var each = CURRENT.get(); each != null; each = each.outer()) {
            if (each == scope) {
                return each.outer();
            }
        }
        return CURRENT.get();
    }

    public static void runIn(@Nullable Scope scope, Runnable step) {
        var before = CURRENT.get();
        leave(scope);
        try {
            step.run();
        } finally {
            leave(before);
        }
    }

    public static void leave(@Nullable Scope outer) {
        if (outer == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(outer);
        }
    }
}

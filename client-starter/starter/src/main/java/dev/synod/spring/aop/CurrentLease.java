package dev.synod.spring.aop;

import dev.synod.client.Lease;
import dev.synod.client.Partition;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.internal.lease.ThreadLeases;
import java.util.Optional;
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

    private CurrentLease() {}

    /** The current lease; empty if there is none. */
    public static Optional<Lease> current() {
        return ThreadLeases.current();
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

    /**
     * The key for which a {@code @Partitioned} method runs, also if the thread has taken a lock since.
     *
     * @throws IllegalStateException if there is none
     */
    public static Partition partition() {
        return ThreadLeases.innermost(Partition.class).orElseThrow(() -> missing("partition", "@Partitioned"));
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
        var outer = ThreadLeases.enter(lease);
        try {
            return work.call();
        } finally {
            ThreadLeases.leave(outer);
        }
    }
}

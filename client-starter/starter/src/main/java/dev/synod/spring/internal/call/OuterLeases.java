package dev.synod.spring.internal.call;

import dev.synod.client.HeldLock;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.Partition;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.OncePerCluster;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The leases that a call has from the annotations further outside on the same method. It may lose them while it waits
 * for the next one. Then the method must not begin: the newest token would pass every fence.
 *
 * <p>The thread carries them from one annotation to the next. They never reach the method, or what it calls.
 */
public final class OuterLeases {

    /** Those of the first annotation. */
    public static final OuterLeases NONE = new OuterLeases(List.of());

    private static final ThreadLocal<@Nullable OuterLeases> PASSED = new ThreadLocal<>();

    /** The annotations inside of the one that provides each kind of lease, as {@code SynodAdvisors} orders them. */
    private static final Map<Class<? extends Lease>, List<Class<? extends Annotation>>> INSIDE = Map.of(
            Leadership.class, List.of(OncePerCluster.class, DistributedLock.class, ClusterConcurrencyLimit.class),
            ClaimedRun.class, List.of(DistributedLock.class, ClusterConcurrencyLimit.class),
            Partition.class, List.of(DistributedLock.class, ClusterConcurrencyLimit.class),
            HeldLock.class, List.of(ClusterConcurrencyLimit.class));

    private final List<Lease> leases;

    private OuterLeases(List<Lease> leases) {
        this.leases = leases;
    }

    /** Whether a call of the method asks for another lease after one of this kind. */
    public static boolean isOuter(Class<? extends Lease> kind, Method method) {
        return INSIDE.getOrDefault(kind, List.of()).stream()
                .anyMatch(inner -> AnnotatedElementUtils.hasAnnotation(method, inner));
    }

    /** Passes these leases and one more to the next annotation. Call {@link #take} after it, in a finally block. */
    public void passOn(Lease lease) {
        PASSED.set(new OuterLeases(Stream.concat(leases.stream(), Stream.of(lease)).toList()));
    }

    /** Removes what was passed on in this thread, and returns it. */
    public static OuterLeases take() {
        var passed = PASSED.get();
        if (passed == null) {
            return NONE;
        }
        PASSED.remove();
        return passed;
    }

    /** Undoes {@link #take}: another advice may repeat the call. */
    void putBack() {
        if (!leases.isEmpty()) {
            PASSED.set(this);
        }
    }

    /** Throws {@link Lost} for the outermost lease that is no longer valid. */
    void requireValid() {
        for (var lease : leases) {
            if (!lease.isValid()) {
                throw new Lost(lease);
            }
        }
    }

    /** Ends the inner leases on its way out. The annotation of the lost lease then follows its {@code otherwise}. */
    static final class Lost extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Lease lease;

        private Lost(Lease lease) {
            super(lease.name() + " with fencing token " + lease.fencingToken() + " was lost before the method began");
            this.lease = lease;
        }

        boolean isOf(Lease other) {
            return lease.equals(other);
        }
    }
}

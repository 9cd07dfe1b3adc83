package dev.synod.spring.partition;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Partition;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.Partitioned;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.InvocationRules;
import dev.synod.spring.aop.LeaseInvocation;
import dev.synod.spring.aop.LeaseSource;
import dev.synod.spring.aop.MethodGuard;
import dev.synod.spring.aop.MethodGuardFactory;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.aop.WorkResult;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link Partitioned}, which turn one call into one for each owned key. */
public final class PartitionedGuardFactory implements MethodGuardFactory {

    /** So many keys and causes one failure shows. */
    private static final int MOST_SHOWN = 10;

    private final PartitionRegistry registry;

    public PartitionedGuardFactory(PartitionRegistry registry) {
        this.registry = registry;
    }

    /**
     * Checks a method as soon as its bean exists: Spring's scheduler would refuse a parameter without the remedy.
     *
     * @throws MisusedAnnotationException if it is partitioned, but cannot be called for each key
     */
    public static void requireCallable(Method method) {
        if (!AnnotatedElementUtils.hasAnnotation(method, Partitioned.class)) {
            return;
        }
        if (method.getParameterCount() > 0 || method.getReturnType() != void.class) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Partitioned, but has a parameter or a result, or suspends",
                    "Make it void and without parameters, wait for its work in it, and get the key from"
                            + " CurrentLease.partition().key().");
        }
        var fenced = AnnotatedElementUtils.findMergedAnnotation(method, Fenced.class);
        if (fenced != null
                && !fenced.value().isEmpty()
                && !AnnotatedElementUtils.hasAnnotation(method, DistributedLock.class)) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Partitioned, but its @Fenced names one guard row for all keys. The newest token would reject"
                            + " the owners of the other keys",
                    "Write @Fenced without a name: each key then has a row of its own.");
        }
        for (var single : List.of(LeaderOnly.class, OncePerCluster.class)) {
            if (AnnotatedElementUtils.hasAnnotation(method, single)) {
                throw new MisusedAnnotationException(
                        method,
                        "is @Partitioned and @" + single.getSimpleName() + ", so it would run at one instance, and"
                                + " never for the keys of the others",
                        "Remove one of the two annotations.");
            }
        }
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var annotation = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, Partitioned.class));
        if (annotation.whenLost() == WhenLost.CANCEL) {
            throw new MisusedAnnotationException(
                    method,
                    "has whenLost = CANCEL, but returns nothing that can be cancelled",
                    "Set whenLost = INTERRUPT.");
        }
        var group = registry.of(annotation, method);
        var rules = new InvocationRules(Otherwise.SKIP, "", annotation.whenLost(), Partition.class)
                .guard(method, target, new OneKey(group, Optional.empty()));
        return invocation -> {
            callForEachKey(group, rules, invocation);
            return null;
        };
    }

    private static void callForEachKey(GroupParticipation group, LeaseInvocation rules, MethodInvocation invocation)
            throws Throwable {
        var keys = new ArrayList<String>();
        var causes = new ArrayList<Exception>();
        int failed = 0;
        for (var partition : group.owned()) {
            try {
                rules.from(new OneKey(group, Optional.of(partition)))
                        .call(((ProxyMethodInvocation) invocation).invocableClone());
            } catch (Exception e) {
                if (++failed <= MOST_SHOWN) {
                    keys.add(partition.key());
                    causes.add(e);
                }
            }
        }
        if (failed > 0) {
            var failure = new IllegalStateException(
                    MisusedAnnotationException.named(rules.method()) + " failed for " + String.join(", ", keys)
                            + (failed > MOST_SHOWN ? " and " + (failed - MOST_SHOWN) + " more keys" : ""),
                    causes.get(0));
            causes.subList(1, causes.size()).forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /** Lets a call run if its key is still here. */
    private record OneKey(GroupParticipation group, Optional<Partition> partition) implements LeaseSource {

        @Override
        public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
            return partition.filter(Partition::beginCall);
        }

        @Override
        public void leave(Lease lease, WorkResult result) {
            partition.ifPresent(Partition::endCall);
        }

        @Override
        public RuntimeException refusal(@Nullable Object[] arguments) {
            return new LeaseLostException(partition.orElseThrow().name(), partition.orElseThrow().fencingToken());
        }

        @Override
        public Runnable onLost(Lease lease, Runnable action) {
            return group.onLost(lease, action);
        }

        @Override
        public boolean waits() {
            return false;
        }
    }
}

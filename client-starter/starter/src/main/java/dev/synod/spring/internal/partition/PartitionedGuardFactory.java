package dev.synod.spring.internal.partition;

import dev.synod.client.Partition;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.Partitioned;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.InvocationRules;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.schedule.ScheduleReader;
import dev.synod.spring.internal.schedule.ScheduledWork;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link Partitioned}, which turn one call into one for each owned key. */
public final class PartitionedGuardFactory implements MethodGuardFactory {

    private final PartitionRegistry registry;
    private final Runner runner;

    public PartitionedGuardFactory(PartitionRegistry registry, Runner runner) {
        this.registry = registry;
        this.runner = runner;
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
        var annotation = annotation(method);
        if (annotation.whenLost() == WhenLost.CANCEL) {
            throw new MisusedAnnotationException(
                    method,
                    "has whenLost = CANCEL, but returns nothing that can be cancelled",
                    "Set whenLost = INTERRUPT.");
        }
        boolean isScheduled = ScheduleReader.isScheduled(method);
        if (annotation.concurrency() < 1 || (annotation.concurrency() > 1 && !isScheduled)) {
            throw new MisusedAnnotationException(
                    method,
                    "has concurrency = " + annotation.concurrency(),
                    "Set it to 1 or more. Above 1, add @Scheduled: a plain call works in its caller's thread.");
        }
        var group = registry.of(annotation, method);
        if (isScheduled) {
            runner.expect();
        }
        var rules = new InvocationRules(Otherwise.SKIP, "", annotation.whenLost(), Partition.class)
                .guard(method, target, new KeyRounds.OneKey(group, Optional.empty()));
        return invocation -> {
            rounds(method, invocation.getThis(), target).call(invocation, rules);
            return null;
        };
    }

    /** The work of a bean's method. */
    public ScheduledWork work(Method method, @Nullable Object bean, Class<?> target) {
        return rounds(method, bean, target);
    }

    private KeyRounds rounds(Method method, @Nullable Object bean, Class<?> target) {
        return runner.work(bean, method, KeyRounds.class, () -> {
            var annotation = annotation(method);
            var texts = runner.texts();
            var group = texts.constantName(annotation.name(), method);
            var declared = new ScheduledWork.Declaration(
                    KeyNames.of(group + "." + runner.nameOf(method, bean, target)),
                    method,
                    target,
                    new ScheduleReader(texts).cron(method),
                    texts.timeout(annotation.timeout(), MisusedAnnotationException.named(method)));
            var attendance = registry.attendance(registry.of(annotation, method));
            return new KeyRounds(declared, attendance, annotation.concurrency(), runner);
        });
    }

    private static Partitioned annotation(Method method) {
        return Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, Partitioned.class));
    }
}

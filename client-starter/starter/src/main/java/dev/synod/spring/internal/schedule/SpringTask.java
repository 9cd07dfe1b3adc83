package dev.synod.spring.internal.schedule;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.internal.schedule.BeanMethod.Target;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** One trigger that Spring has scheduled for a method of Synod. Spring cancels it when the bean is destroyed. */
final class SpringTask extends CompletableFuture<Object> implements ScheduledFuture<Object> {

    private static final List<Class<? extends Annotation>> OF_SYNOD =
            List.of(OncePerCluster.class, LeaderOnly.class, Partitioned.class);

    private static final String OF_PUBLISHER =
            "org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport$SubscribingRunnable";

    private static final int DEEPEST = 5;

    private final Method method;
    private final Class<?> type;

    /** Empty for a method that returns a publisher: Spring keeps only the publisher. */
    private final Optional<Target> bean;

    private final Runnable runnable;
    private final Trigger trigger;
    private final Optional<CallThreads> threads;
    private volatile @Nullable Ticker ticker;

    private SpringTask(Subject subject, Runnable runnable, Trigger trigger, Optional<CallThreads> threads) {
        type = ClassUtils.getUserClass(subject.type());
        method = AopUtils.getMostSpecificMethod(subject.method(), type);
        bean = subject.bean();
        this.runnable = runnable;
        this.trigger = trigger;
        this.threads = threads;
    }

    private record Subject(SchedulingAwareRunnable task, Method method, Class<?> type, Optional<Target> bean) {}

    /**
     * Returns empty if the task is not that of a scheduled method with one of Synod's annotations.
     *
     * @param named finds the scheduler that Spring's own task names
     */
    static Optional<SpringTask> of(
            Runnable task, Trigger trigger, Function<SchedulingAwareRunnable, Optional<CallThreads>> named) {
        return inside(task, DEEPEST).flatMap(inner -> subject(inner).stream())
                .findFirst()
                .filter(subject -> isOfSynod(AopUtils.getMostSpecificMethod(subject.method(), subject.type())))
                .map(subject -> new SpringTask(subject, task, trigger, named.apply(subject.task())));
    }

    /** A task and those that it wraps. Spring wraps each for Actuator, and a tracing agent wraps it again. */
    private static Stream<Runnable> inside(Runnable task, int depth) {
        var wrapped = new ArrayList<Runnable>();
        ReflectionUtils.doWithFields(task.getClass(), field -> {
            if (field.trySetAccessible() && field.get(task) instanceof Runnable inner) {
                wrapped.add(inner);
            }
        }, field -> depth > 0 && Runnable.class.isAssignableFrom(field.getType()));
        return Stream.concat(Stream.of(task), wrapped.stream().flatMap(inner -> inside(inner, depth - 1)));
    }

    private static boolean isOfSynod(Method method) {
        return ScheduleReader.isScheduled(method)
                && OF_SYNOD.stream().anyMatch(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation));
    }

    private static Optional<Subject> subject(Runnable task) {
        if (task instanceof ScheduledMethodRunnable call) {
            var bean = call.getTarget();
            var type = AopProxyUtils.ultimateTargetClass(bean);
            return Optional.of(new Subject(call, call.getMethod(), type, Optional.of(Target.of(bean))));
        }
        return task.getClass().getName().equals(OF_PUBLISHER) && task instanceof SchedulingAwareRunnable subscribing
                ? CallThreads.field(task, "contextSupplier", Supplier.class)
                        .map(context -> (ScheduledTaskObservationContext) context.get())
                        .map(call ->
                                new Subject(subscribing, call.getMethod(), call.getTargetClass(), Optional.empty()))
                : Optional.empty();
    }

    boolean isOf(BeanMethod candidate) {
        return candidate.method().equals(method)
                && bean.map(candidate.target()::equals).orElseGet(() -> type.isInstance(candidate.target().object()));
    }

    Trigger trigger() {
        return trigger;
    }

    /** What Spring would run. It has the observation, and tells Actuator of the last call. */
    Optional<Runnable> runnable() {
        return bean.map(any -> runnable);
    }

    /** The scheduler that the method names. */
    Optional<CallThreads> threads() {
        return threads;
    }

    void tickedBy(Ticker given) {
        ticker = given;
    }

    @Override
    public long getDelay(TimeUnit unit) {
        var known = ticker;
        return known == null ? 0 : unit.convert(known.left());
    }

    @Override
    public int compareTo(Delayed other) {
        return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
}

package dev.synod.spring.schedule;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.schedule.BeanMethod.Target;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;

/** One trigger that Spring has scheduled for a method of Synod. Spring cancels it when the bean is destroyed. */
final class SpringTask extends CompletableFuture<Object> implements ScheduledFuture<Object> {

    private static final List<Class<? extends Annotation>> OF_SYNOD =
            List.of(OncePerCluster.class, LeaderOnly.class, Partitioned.class);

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

    private record Subject(Method method, Class<?> type, Optional<Target> bean) {}

    /** Returns empty if the task is not that of a scheduled method with one of Synod's annotations. */
    static Optional<SpringTask> of(Runnable task, Trigger trigger, Supplier<Optional<CallThreads>> named) {
        return subject(task)
                .filter(subject -> isOfSynod(AopUtils.getMostSpecificMethod(subject.method(), subject.type())))
                .map(subject -> new SpringTask(subject, task, trigger, named.get()));
    }

    private static boolean isOfSynod(Method method) {
        return ScheduleReader.isScheduled(method)
                && OF_SYNOD.stream().anyMatch(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation));
    }

    private static Optional<Subject> subject(Runnable task) {
        if (task instanceof ScheduledMethodRunnable call) {
            var bean = call.getTarget();
            var type = AopProxyUtils.ultimateTargetClass(bean);
            return Optional.of(new Subject(call.getMethod(), type, Optional.of(Target.of(bean))));
        }
        return switch (task.getClass().getName()) {
            case "org.springframework.scheduling.config.Task$OutcomeTrackingRunnable" ->
                CallThreads.field(task, "runnable", Runnable.class).flatMap(SpringTask::subject);
            case "org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport$SubscribingRunnable" ->
                CallThreads.field(task, "contextSupplier", Supplier.class)
                        .map(context -> (ScheduledTaskObservationContext) context.get())
                        .map(context -> new Subject(context.getMethod(), context.getTargetClass(), Optional.empty()));
            default -> Optional.empty();
        };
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

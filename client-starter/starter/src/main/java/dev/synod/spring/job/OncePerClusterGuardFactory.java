package dev.synod.spring.job;

import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.AnnotationTexts;
import dev.synod.spring.aop.CallEnd;
import dev.synod.spring.aop.InvocationRules;
import dev.synod.spring.aop.KeyNames;
import dev.synod.spring.aop.LeaseInvocation;
import dev.synod.spring.aop.MethodGuard;
import dev.synod.spring.aop.MethodGuardFactory;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.aop.NameTemplate;
import dev.synod.spring.aop.ReturnKind;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Creates the guards of methods with {@link OncePerCluster}: one for each bean, since each bean has its own job. */
public final class OncePerClusterGuardFactory implements MethodGuardFactory {

    /** With which Spring begins the name of a scoped bean; the name itself is that of its proxy. */
    private static final String SCOPED = "scopedTarget.";

    private final ScheduledRunGuard.Context context;
    private final AnnotationTexts texts;
    private final Map<Target, String> names = new ConcurrentHashMap<>();
    private final Map<BeanMethod, BeanJob> guards = new ConcurrentHashMap<>();
    private final Map<String, BeanJob> byJob = new ConcurrentHashMap<>();

    /** The jobs whose beans are ready, with those of leaders. */
    private final Map<String, RunnableJob> runnable = new ConcurrentHashMap<>();

    private volatile Consumer<RunnableJob> listener = job -> {};

    public OncePerClusterGuardFactory(ScheduledRunGuard.Context context, AnnotationTexts texts) {
        this.context = context;
        this.texts = texts;
    }

    /** The object behind a bean's proxies. Its class may define another equality. */
    record Target(@Nullable Object object) {

        static Target of(@Nullable Object bean) {
            var inner = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
            return inner == null ? new Target(bean) : of(inner);
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Target target && target.object == object;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(object);
        }
    }

    record BeanMethod(Target target, Method method) {}

    /** @param bean the bean's name; empty if Spring has not told it */
    private record BeanJob(String bean, ScheduledRunGuard run, LeaseInvocation guard) {}

    Optional<ScheduledRunGuard> job(String name) {
        return Optional.ofNullable(byJob.get(name)).map(BeanJob::run);
    }

    public Set<String> names() {
        return new TreeSet<>(byJob.keySet());
    }

    ScheduledRunGuard.Context context() {
        return context;
    }

    /** Calls the listener for each existing and future job, perhaps more than once. It replaces the one before. */
    void onJob(Consumer<RunnableJob> next) {
        listener = next;
        runnable.values().forEach(next);
    }

    /** Replaces a job of the same name. */
    void add(RunnableJob job) {
        runnable.put(job.name(), job);
        listener.accept(job);
    }

    /** Remembers a bean's name, which may be part of its jobs' names. */
    public void named(Object bean, String name) {
        names.putIfAbsent(Target.of(bean), name.startsWith(SCOPED) ? name.substring(SCOPED.length()) : name);
    }

    /** Creates the job of a bean's method. Runs without a call of the scheduler begin through the bean's proxy. */
    public ScheduledRunGuard calledOn(Method method, Object bean, Class<?> target) {
        var run = job(method, bean, target).run();
        run.calledOn(bean);
        add(run);
        return run;
    }

    /** The name of a method's job if no annotation names it. */
    String nameOf(Method method, Object bean, Class<?> target) {
        return defaultName(names.getOrDefault(Target.of(bean), ""), method, ClassUtils.getUserClass(target));
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        return invocation -> job(method, invocation.getThis(), target).guard().call(invocation);
    }

    /** The guards of an annotation further outside, which may skip the calls of a job. */
    public MethodGuardFactory behind(MethodGuardFactory outer) {
        return (method, target) -> {
            var guard = outer.of(method, target);
            // A publisher claims its run later, when somebody subscribes.
            return AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class)
                            && CallEnd.of(method, target).returned() != ReturnKind.PUBLISHER
                    ? invocation -> job(method, invocation.getThis(), target).run().callThrough(guard, invocation)
                    : guard;
        };
    }

    private BeanJob job(Method method, @Nullable Object bean, Class<?> target) {
        var key = new BeanMethod(Target.of(bean), method);
        var known = guards.get(key);
        return known != null ? known : guards.computeIfAbsent(key, one -> created(one, target));
    }

    private BeanJob created(BeanMethod key, Class<?> target) {
        var method = key.method();
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @OncePerCluster: " + method);
        }
        if (!CallEnd.of(method, target).canBeSkipped()) {
            throw new MisusedAnnotationException(
                    method,
                    "is @OncePerCluster, but returns " + method.getReturnType().getSimpleName(),
                    "Return nothing, an object, or a CompletableFuture, Mono or Flux that completes when the run is"
                            + " over.");
        }
        var rules = JobRules.of(annotation, method, texts);
        var bean = names.getOrDefault(key.target(), "");
        var name = annotation.value().isEmpty()
                ? defaultName(bean, method, ClassUtils.getUserClass(target))
                : texts.constantName(annotation.value(), method);
        AnnotationTexts.requireNotReserved(name, method);
        var run = new ScheduledRunGuard(
                new ScheduledRunGuard.Job(name, new ScheduleReader(texts).firings(method), rules), method, context);
        var guard = new InvocationRules(Otherwise.SKIP, "", WhenLost.FENCE_ONLY, ClaimedRun.class)
                .guard(method, target, run);
        var job = new BeanJob(bean, run, guard);
        var other = byJob.putIfAbsent(name, job);
        return other == null ? job : sameBean(other, job);
    }

    /** Another instance of the same bean, in a scope such as refresh, continues the job. Other beans must not. */
    private static BeanJob sameBean(BeanJob first, BeanJob second) {
        var method = second.run().method();
        if (first.bean().equals(second.bean()) && first.run().method().equals(method)) {
            first.run().reschedule(second.run().job());
            return first;
        }
        throw new MisusedAnnotationException(
                method,
                "of the bean '" + second.bean() + "' has the same job name as "
                        + MisusedAnnotationException.named(first.run().method()) + " of the bean '" + first.bean()
                        + "': " + second.run().job().name(),
                "Give one of them another name. Otherwise they would take each other's runs. Without a name in the"
                        + " annotation, jobs of different beans have different names.");
    }

    /** Does not depend on whether the class has other beans: the next release may have more of them. */
    private static String defaultName(String bean, Method method, Class<?> type) {
        var name = type.getName().replace('$', '.') + "." + method.getName();
        var ofClass = List.of(
                "",
                type.getName(),
                type.getName() + "#0",
                ClassUtils.getShortNameAsProperty(type),
                StringUtils.uncapitalizeAsProperty(ClassUtils.getShortName(type)));
        if (!ofClass.contains(bean)) {
            return KeyNames.of(name + "." + bean);
        }
        // KeyNames would rename a job whose valid name ends with an underscore.
        return NameTemplate.isName(name) ? name : KeyNames.of(name);
    }
}

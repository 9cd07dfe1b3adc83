package dev.synod.spring.internal.job;

import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.JobDefinition;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.InvocationRules;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.schedule.Schedule;
import dev.synod.spring.internal.schedule.ScheduleReader;
import dev.synod.spring.internal.schedule.ScheduledWork;
import dev.synod.spring.internal.schedule.Trigger;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** Creates the jobs of methods with {@link OncePerCluster}, one for each bean, and those that are declared in code. */
public final class OncePerClusterGuardFactory implements MethodGuardFactory {

    private static final Method RUN = ClassUtils.getMethod(Runnable.class, "run");

    private final JobContext context;
    private final AnnotationTexts texts;
    private final Map<String, ScheduledJob> byName = new ConcurrentSkipListMap<>();

    public OncePerClusterGuardFactory(JobContext context) {
        this.context = context;
        texts = context.runner().texts();
    }

    Optional<ScheduledJob> job(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Set<String> names() {
        return new TreeSet<>(byName.keySet());
    }

    JobContext context() {
        return context;
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        context.runner().expect();
        if (!CallEnd.of(method, target).canBeSkipped()) {
            throw new MisusedAnnotationException(
                    method,
                    "is @OncePerCluster, but returns " + method.getReturnType().getSimpleName(),
                    "Return nothing, an object, or a CompletableFuture, Mono or Flux that completes when the run is"
                            + " over.");
        }
        var rules = rules(method, target);
        return invocation -> job(method, invocation.getThis(), target).call(invocation, rules);
    }

    /** Each call gets its own source. */
    private LeaseInvocation rules(Method method, Class<?> target) {
        return new InvocationRules(Otherwise.SKIP, "", WhenLost.FENCE_ONLY, ClaimedRun.class)
                .guard(method, target, new RunSource("", Optional::empty, context));
    }

    /** The job of a bean's method. If that has {@code @LeaderOnly} too, {@link LeaderJobs} has created it. */
    public ScheduledWork work(Method method, @Nullable Object bean, Class<?> target) {
        return job(method, bean, target);
    }

    private ScheduledJob job(Method method, @Nullable Object bean, Class<?> target) {
        return context.runner()
                .work(bean, method, ScheduledJob.class, () -> created(method, bean, target, Optional.empty()));
    }

    /** @param election of the method's {@code @LeaderOnly} */
    ScheduledJob created(
            Method method, @Nullable Object bean, Class<?> target, Optional<ElectionParticipation> election) {
        var annotation =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class));
        var subject = MisusedAnnotationException.named(method);
        var rules = JobRules.of(annotation, subject, texts);
        var name = annotation.value().isEmpty()
                ? context.runner().nameOf(method, bean, target)
                : texts.constantName(annotation.value(), method);
        AnnotationTexts.requireNotReserved(name, method);
        var schedules = new ScheduleReader(texts);
        var definition = new ScheduledJob.Definition(
                context.runner().beanName(bean), schedules.firings(method), rules, election, false);
        var timeout = texts.timeout(annotation.timeout(), subject).or(() -> timeoutOfLeader(method));
        var declared = new ScheduledWork.Declaration(name, method, target, schedules.cron(method), timeout);
        var job = new ScheduledJob(declared, definition, context);
        return byName.merge(name, job, OncePerClusterGuardFactory::ofSameBean);
    }

    /** Empty if the method has no {@code @LeaderOnly}, or that has no timeout. */
    Optional<Duration> timeoutOfLeader(Method method) {
        return Optional.ofNullable(AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class))
                .flatMap(annotation -> texts.timeout(annotation.timeout(), MisusedAnnotationException.named(method)));
    }

    /** Another instance of the same bean, in a scope such as refresh, continues the job. Other beans must not. */
    private static ScheduledJob ofSameBean(ScheduledJob first, ScheduledJob second) {
        var bean = second.definition().bean();
        if (first.definition().bean().equals(bean) && first.method().equals(second.method())) {
            return second;
        }
        var other = first.method().equals(RUN)
                ? "a job that is declared in code"
                : MisusedAnnotationException.named(first.method()) + " of the bean '" + first.definition().bean() + "'";
        throw new MisusedAnnotationException(
                second.method(),
                "of the bean '" + bean + "' has the same job name as " + other + ": " + second.name(),
                "Give one of them another name. Otherwise they would take each other's runs. Without a name in the"
                        + " annotation, jobs of different beans have different names.");
    }

    /** See {@link dev.synod.spring.Jobs#schedule}. */
    void schedule(JobDefinition wanted, Runnable work) {
        var job = created(wanted);
        var rules = rules(RUN, Runnable.class);
        var proxy = new ProxyFactory(Runnable.class, (MethodInterceptor) call -> job.call(call, rules));
        proxy.setTarget((Runnable) () -> work.run()); // a target of its own: the same object may serve several jobs
        var trigger = wanted.rate().<Trigger>map(rate -> new Trigger.FixedRate(Duration.ZERO, rate))
                .or(() -> job.definition().schedule().map(any -> new Trigger.Cron()));
        synchronized (byName) {
            job(job.name()).ifPresent(before -> requireReplaceable(before, job));
            byName.put(job.name(), job);
            context.runner().schedule(job, proxy.getProxy(), trigger);
        }
    }

    /** A session cannot take its schedule back. The cluster would count the firings as missed, and make them up. */
    private static void requireReplaceable(ScheduledJob before, ScheduledJob next) {
        if (!before.method().equals(RUN)) {
            throw new IllegalArgumentException("an annotated method has the job " + next.name() + " already");
        }
        if (before.definition().schedule().isPresent() && next.definition().schedule().isEmpty()) {
            throw new IllegalArgumentException("the job " + next.name() + " has a schedule in this instance, and only a"
                    + " new start turns that off. To stop it now in all instances: synod pause " + next.name());
        }
    }

    private ScheduledJob created(JobDefinition wanted) {
        var name = wanted.name();
        var subject = "The job " + name;
        if (!NameTemplate.isName(name) || name.startsWith("synod.")) {
            throw new IllegalArgumentException("'" + name + "' is no name for a job. Use letters, digits and . _ : -"
                    + " only, at most 200. Begin with a letter or a digit, but not with 'synod.'");
        }
        try {
            var annotation = AnnotationUtils.synthesizeAnnotation(wanted.rules(), OncePerCluster.class, null);
            var cron = wanted.cron()
                    .filter(expression -> !expression.equals(Scheduled.CRON_DISABLED))
                    .map(expression -> Schedule.cron(expression, wanted.zone()));
            var schedule = cron.or(() -> wanted.rate().map(Schedule::every));
            var timeout = texts.timeout(annotation.timeout(), subject);
            var rules = JobRules.of(annotation, subject, texts);
            return new ScheduledJob(
                    new ScheduledWork.Declaration(name, RUN, Runnable.class, cron, timeout),
                    new ScheduledJob.Definition("", schedule, rules, Optional.empty(), false),
                    context);
        } catch (MisusedAnnotationException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }
}

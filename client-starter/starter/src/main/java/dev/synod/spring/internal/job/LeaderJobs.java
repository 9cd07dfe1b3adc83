package dev.synod.spring.internal.job;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.leader.LeaderOnlyGuardFactory;
import dev.synod.spring.internal.schedule.CallOrder;
import dev.synod.spring.internal.schedule.ScheduleReader;
import dev.synod.spring.internal.schedule.ScheduledWork;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Creates the guards of methods with {@link LeaderOnly}, and the work of those that are scheduled or have a timeout.
 */
public final class LeaderJobs implements MethodGuardFactory {

    private final LeaderOnlyGuardFactory leaders;
    private final OncePerClusterGuardFactory jobs;
    private final JobContext context;
    private final Set<String> names = new ConcurrentSkipListSet<>();

    public LeaderJobs(LeaderOnlyGuardFactory leaders, OncePerClusterGuardFactory jobs, JobContext context) {
        this.leaders = leaders;
        this.jobs = jobs;
        this.context = context;
    }

    /** The names of the jobs in which leaders record the firings of methods without {@link OncePerCluster}. */
    public List<String> ownNames() {
        return List.copyOf(names);
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var rules = leaders.of(method, target);
        if (ScheduleReader.isScheduled(method)) {
            context.runner().expect();
            leaders.election(method).expectSchedule();
        }
        if (!hasWork(method)) {
            return rules;
        }
        boolean isJob = AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class);
        return invocation -> {
            var work = work(method, invocation.getThis(), target);
            return work.guard(invocation, order -> isJob
                    ? rules.call(invocation)
                    : work.proceed(order.orElseGet(() -> new CallOrder(rules.source(), "a call")), rules, invocation));
        };
    }

    /** Whether the runner calls or watches a method with {@link LeaderOnly}. */
    public boolean hasWork(Method method) {
        return ScheduleReader.isScheduled(method) || jobs.timeoutOfLeader(method).isPresent();
    }

    /** The work of a bean's method for which {@link #hasWork} holds. */
    public ScheduledWork work(Method method, @Nullable Object bean, Class<?> target) {
        return context.runner().work(bean, method, ScheduledWork.class, () -> created(method, bean, target));
    }

    private ScheduledWork created(Method method, @Nullable Object bean, Class<?> target) {
        var runner = context.runner();
        var election = leaders.election(method);
        if (AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class)) {
            return jobs.created(method, bean, target, Optional.of(election));
        }
        var schedules = new ScheduleReader(runner.texts());
        var name = KeyNames.of(election.name() + "." + runner.nameOf(method, bean, target));
        var timeout = jobs.timeoutOfLeader(method);
        var declared = new ScheduledWork.Declaration(name, method, target, schedules.cron(method), timeout);
        if (!schedules.hasCron(method)) {
            return new LeaderCalls(declared, election, runner);
        }
        names.add(name);
        var definition = new ScheduledJob.Definition(
                runner.beanName(bean), declared.cron(), JobRules.OF_LEADER, Optional.of(election), true);
        return new ScheduledJob(declared, definition, context);
    }
}

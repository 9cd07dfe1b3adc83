package dev.synod.spring.job;

import dev.synod.client.Leadership;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.AnnotationTexts;
import dev.synod.spring.aop.CallEnd;
import dev.synod.spring.aop.KeyNames;
import dev.synod.spring.aop.MethodGuard;
import dev.synod.spring.aop.MethodGuardFactory;
import dev.synod.spring.aop.ReturnKind;
import dev.synod.spring.job.OncePerClusterGuardFactory.BeanMethod;
import dev.synod.spring.job.OncePerClusterGuardFactory.Target;
import dev.synod.spring.leader.ElectionParticipation;
import dev.synod.spring.leader.LeaderOnlyGuardFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/**
 * Keeps the scheduled methods with {@link LeaderOnly} from losing a firing when their leader dies. Until its session
 * has expired, all other processes skip their calls. So the next leader makes up the newest firing of that time, if it
 * has no run. It makes up no earlier one: a leader of release 0.1.0 records no runs.
 */
public final class LeaderJobs implements MethodGuardFactory {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderJobs.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final LeaderOnlyGuardFactory leaders;
    private final OncePerClusterGuardFactory jobs;
    private final ScheduleReader schedules;
    private final Supplier<SynodClient> client;
    private final Executor threads;
    private final Map<BeanMethod, MethodGuard> guards = new ConcurrentHashMap<>();

    /** By the job's name. A newer instance of a bean, in a scope such as refresh, replaces the one before. */
    private final Map<String, LeaderJob> byJob = new ConcurrentHashMap<>();

    public LeaderJobs(
            LeaderOnlyGuardFactory leaders,
            OncePerClusterGuardFactory jobs,
            AnnotationTexts texts,
            Supplier<SynodClient> client,
            Executor threads) {
        this.leaders = leaders;
        this.jobs = jobs;
        this.client = client;
        this.threads = threads;
        schedules = new ScheduleReader(texts);
    }

    private record LeaderJob(BeanMethod method, Optional<Schedule.Cron> cron, MissedFiring missed) {}

    /** Whether the method is a scheduled one of a leader. */
    public static boolean isJob(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
                && (AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
                        || AnnotatedElementUtils.hasAnnotation(method, Schedules.class));
    }

    /** The names of the jobs, without those of {@link OncePerCluster}. */
    public List<String> ownNames() {
        return byJob.keySet().stream().filter(name -> jobs.job(name).isEmpty()).toList();
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var plain = leaders.of(method, target);
        return isJob(method)
                ? call -> guards.getOrDefault(new BeanMethod(Target.of(call.getThis()), method), plain).call(call)
                : plain;
    }

    /** Creates the job of a bean's method for which {@link #isJob} holds. */
    public void calledOn(Method method, Object bean, Class<?> target) {
        var key = new BeanMethod(Target.of(bean), method);
        var election = leaders.election(method);
        var cron = schedules.cron(method);
        if (AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class)) {
            var job = jobs.calledOn(method, bean, target);
            var guard = leaders.of(method, target);
            // Spring calls the method of a publisher once, not for each firing.
            boolean isPublisher = CallEnd.of(method, target).returned() == ReturnKind.PUBLISHER;
            add(job.job().name(), new LeaderJob(key, cron, job.ledBy(election)), election);
            guards.put(key, isPublisher ? guard : noting(job, election, guard));
        } else if (cron.isPresent()) {
            var name = KeyNames.of(election.name() + "." + jobs.nameOf(method, bean, target));
            var runs = new LeaderRuns(name, cron.get(), new JobCall(method, bean), election, jobs.context());
            add(name, new LeaderJob(key, cron, runs.missed()), election);
            guards.put(key, leaders.of(method, target, runs));
            jobs.add(runs);
        }
    }

    /** A job with {@link OncePerCluster} has always recorded its runs, so it can also make up for an absent Synod. */
    private static MethodGuard noting(ScheduledRunGuard job, ElectionParticipation election, MethodGuard guard) {
        return call -> {
            if (election.stands() && !election.waits() && election.leader().isEmpty()) {
                job.missUnlessOrdered();
            }
            return guard.call(call);
        };
    }

    private void add(String name, LeaderJob job, ElectionParticipation election) {
        var before = byJob.put(name, job);
        if (before == null) {
            election.onGranted(lead -> lookBack(name, lead));
        } else {
            guards.remove(before.method());
        }
    }

    private void lookBack(String name, Leadership lead) {
        var job = byJob.get(name);
        if (job != null && job.cron().isPresent() && lead.isValid()) {
            // Not in the jobs' threads: a shutdown waits for those, but need not wait for this question.
            threads.execute(() -> lookBack(name, lead, job.cron().get(), job.missed()));
        }
    }

    private void lookBack(String name, Leadership lead, Schedule.Cron cron, MissedFiring missed) {
        var context = jobs.context();
        try {
            var vacancy = client.get().vacancy(lead.name());
            vacancy.since()
                    .filter(since -> vacancy.position() == lead.fencingToken())
                    .flatMap(since -> cron.between(since, context.clock().instant()))
                    .ifPresent(missed::note);
        } catch (SynodException e) {
            LOG.debug("cannot ask whether {} has missed a firing, trying again: {}", name, e.getMessage());
            context.timers().get().after(PAUSE, () -> lookBack(name, lead));
        }
    }
}

package dev.synod.spring.advisor;

import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.call.GuardInterceptor;
import dev.synod.spring.internal.call.RunningCalls;
import dev.synod.spring.internal.event.CausalEventGuardFactory;
import dev.synod.spring.internal.event.OutboxPort;
import dev.synod.spring.internal.job.JobContext;
import dev.synod.spring.internal.job.LeaderJobs;
import dev.synod.spring.internal.job.OncePerClusterGuardFactory;
import dev.synod.spring.internal.leader.ElectionRegistry;
import dev.synod.spring.internal.leader.LeaderOnlyGuardFactory;
import dev.synod.spring.internal.lock.ClusterConcurrencyLimitGuardFactory;
import dev.synod.spring.internal.lock.DistributedLockGuardFactory;
import dev.synod.spring.internal.lock.LockSource;
import dev.synod.spring.internal.partition.PartitionRegistry;
import dev.synod.spring.internal.partition.PartitionedGuardFactory;
import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Creates the advisors for annotated methods. Their order, from the outside in: {@code @LeaderOnly},
 * {@code @OncePerCluster}, {@code @DistributedLock}, {@code @ClusterConcurrencyLimit}, the transaction,
 * {@code @CausalEvent}. So a call that waits for a lock does not count as working. A lock is acquired before the
 * transaction begins, and released after it has committed. The transaction knows the event before it commits, and
 * publishes it before its other listeners are called.
 */
public final class SynodAdvisors {

    /** Order of the outermost advisor; transactions are at {@link Ordered#LOWEST_PRECEDENCE}. */
    public static final int ORDER = Ordered.LOWEST_PRECEDENCE - 1000;

    private final Supplier<TransactionalLocks> locks;
    private final ElectionRegistry registry;
    private final PartitionRegistry partitions;
    private final RunningCalls running = new RunningCalls();
    private final OncePerClusterGuardFactory jobs;
    private final LeaderJobs leaderJobs;
    private final PartitionedGuardFactory partitioned;
    private final Runner runner;
    private final Map<Class<? extends Annotation>, GuardInterceptor> interceptors;

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public SynodAdvisors(Ports ports, AnnotationTexts texts) {
        locks = SingletonSupplier.of(() -> TransactionalLocks.of(ports.locks().get()));
        registry = new ElectionRegistry(ports.elections());
        partitions = new PartitionRegistry(texts);
        var threads = running.counting(ports.threads()); // they also run what depends on a stage
        runner = new Runner(
                new Runner.Ports(ports.runs(), ports.timers(), ports.clock(), ports.threads(), ports.newThreads()),
                texts);
        var ofJobs = new JobContext(runner, ports.session(), running, threads);
        jobs = new OncePerClusterGuardFactory(ofJobs);
        leaderJobs = new LeaderJobs(new LeaderOnlyGuardFactory(registry, texts), jobs, ofJobs);
        partitioned = new PartitionedGuardFactory(partitions, runner);
        var context = new LockSource.Context(locks, running, texts, threads);
        interceptors = Map.of(
                LeaderOnly.class,
                new GuardInterceptor(leaderJobs),
                Partitioned.class,
                new GuardInterceptor(partitioned),
                OncePerCluster.class,
                new GuardInterceptor(jobs),
                DistributedLock.class,
                new GuardInterceptor(new DistributedLockGuardFactory(context)),
                ClusterConcurrencyLimit.class,
                new GuardInterceptor(new ClusterConcurrencyLimitGuardFactory(context)),
                CausalEvent.class,
                new GuardInterceptor(
                        new CausalEventGuardFactory(ports.events(), ports.outbox(), ports.threads(), texts)));
    }

    /**
     * The beans that the annotations use. Each is looked up on first use.
     *
     * @param clock tells when a firing is due
     * @param threads for work that waits for Synod without a calling thread
     * @param newThreads for the calls of scheduled methods
     * @hidden
     */
    public record Ports(
            Supplier<Elections> elections,
            Supplier<Locks> locks,
            Supplier<Runs> runs,
            Supplier<Events> events,
            Supplier<OutboxPort> outbox,
            Supplier<SynodSession> session,
            Supplier<Timers> timers,
            Clock clock,
            Executor threads,
            Executor newThreads) {}

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor leaderOnly() {
        return advisor(LeaderOnly.class, ORDER);
    }

    /**
     * In the place of {@code @LeaderOnly}: no method has both.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor partitioned() {
        return advisor(Partitioned.class, ORDER);
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor oncePerCluster() {
        return advisor(OncePerCluster.class, ORDER + 1);
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor distributedLock() {
        return advisor(DistributedLock.class, ORDER + 2);
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor concurrencyLimit() {
        return advisor(ClusterConcurrencyLimit.class, ORDER + 3);
    }

    /**
     * At the same order as the transaction's advisor: define it after that one, so that it is inside.
     *
     * @hidden
     */
    public DefaultPointcutAdvisor causalEvent() {
        return advisor(CausalEvent.class, Ordered.LOWEST_PRECEDENCE);
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public ElectionRegistry elections() {
        return registry;
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public PartitionRegistry partitions() {
        return partitions;
    }

    /**
     * The locks of annotated calls. Locks taken through them are kept and shared as those of the calls.
     *
     * @hidden
     */
    public TransactionalLocks locks() {
        return locks.get();
    }

    /**
     * Waits for running calls under locks and for scheduled runs. Returns whether they ended in time.
     *
     * @hidden
     */
    public boolean awaitCalls(Duration patience) {
        return running.awaitEnd(patience);
    }

    /**
     * Stops the running calls under locks that have asked for it by {@code whenLost}.
     *
     * @hidden
     */
    public void interruptCalls() {
        running.interrupt();
    }

    /**
     * The names of the jobs with {@code @OncePerCluster}.
     *
     * @hidden
     */
    public Set<String> jobNames() {
        return jobs.names();
    }

    /**
     * The names of the jobs in which leaders record the firings of their other cron methods.
     *
     * @hidden
     */
    public List<String> leaderJobNames() {
        return leaderJobs.ownNames();
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public OncePerClusterGuardFactory jobs() {
        return jobs;
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public Runner runner() {
        return runner;
    }

    /**
     * Gives the runner the method of a bean that is ready, if it has to call or watch it.
     *
     * @hidden
     */
    public void calledOn(Method method, Object bean, Class<?> target, Set<Class<? extends Annotation>> annotations) {
        if (annotations.contains(LeaderOnly.class) && leaderJobs.hasWork(method)) {
            runner.calledOn(leaderJobs.work(method, bean, target), bean);
        } else if (annotations.contains(OncePerCluster.class)) {
            runner.calledOn(jobs.work(method, bean, target), bean);
        } else if (annotations.contains(Partitioned.class)) {
            runner.calledOn(partitioned.work(method, bean, target), bean);
        }
    }

    /**
     * For other packages of Synod.
     *
     * @hidden
     */
    public List<Class<? extends Annotation>> annotations() {
        return List.of(
                LeaderOnly.class,
                Partitioned.class,
                OncePerCluster.class,
                DistributedLock.class,
                ClusterConcurrencyLimit.class,
                CausalEvent.class,
                Fenced.class);
    }

    /**
     * Reads the annotation of a method now, so that errors are found at start-up.
     *
     * @hidden
     */
    public void prepare(Class<? extends Annotation> annotation, Method method, Class<?> target) {
        var interceptor = interceptors.get(annotation);
        if (interceptor != null) {
            interceptor.prepare(method, target);
        }
    }

    private DefaultPointcutAdvisor advisor(Class<? extends Annotation> annotation, int order) {
        var interceptor = interceptors.get(annotation);
        if (interceptor == null) {
            throw new IllegalStateException("no interceptor for " + annotation);
        }
        var advisor = new DefaultPointcutAdvisor(BeanMethods.with(annotation), interceptor);
        advisor.setOrder(order);
        return advisor;
    }
}

package dev.synod.spring.fence;

import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Gives the firings of transactional jobs without {@link Fenced} their {@link FiringRows}.
 *
 * @hidden
 */
public final class UnfencedFirings implements MethodInterceptor {

    private final FenceGuards guards;
    private final Map<Job, Optional<FenceGuard>> byJob = new ConcurrentHashMap<>();

    private record Job(Method method, Class<?> target) {}

    private UnfencedFirings(FenceGuards guards) {
        this.guards = guards;
    }

    /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
    public static DefaultPointcutAdvisor advisor(FenceGuards guards) {
        var jobs = new ComposablePointcut(BeanMethods.with(OncePerCluster.class))
                .union(BeanMethods.with(Partitioned.class));
        return new DefaultPointcutAdvisor(jobs, new UnfencedFirings(guards));
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var bean = call.getThis();
        var target = bean == null ? call.getMethod().getDeclaringClass() : AopUtils.getTargetClass(bean);
        var method = AopUtils.getMostSpecificMethod(call.getMethod(), target);
        var own = byJob.computeIfAbsent(new Job(method, target), this::guard).orElse(null);
        // After an early insert, a method that chooses its tenant would write to another one's data.
        return own != null && own.hasTransaction() && !JdbcTransactions.mayStillRoute(own.table().dataSource())
                ? own.firings().proceedUnfenced(call, method)
                : call.proceed();
    }

    private Optional<FenceGuard> guard(Job job) {
        return guards.database(job.method(), job.target())
                .filter(any -> !AnnotatedElementUtils.hasAnnotation(job.method(), Fenced.class))
                .filter(any -> CallEnd.of(job.method(), job.target()).isOnReturn())
                .map(guards::in);
    }
}

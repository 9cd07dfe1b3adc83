package dev.synod.spring.fence;

import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.BeanMethods;
import dev.synod.spring.aop.CallEnd;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Gives the firings of transactional jobs without {@link Fenced} their {@link FiringRows}. */
public final class UnfencedFirings implements MethodInterceptor {

    private final FenceGuards guards;
    private final Map<Job, Optional<Transaction>> transactions = new ConcurrentHashMap<>();

    private record Job(Method method, Class<?> target) {}

    private record Transaction(TransactionAttribute attribute, FenceGuard guard) {}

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
        var own = transactions.computeIfAbsent(new Job(method, target), this::transaction).orElse(null);
        return own != null && own.guard().hasTransaction()
                ? own.guard().firings().proceedUnfenced(call, method, own.attribute()::rollbackOn)
                : call.proceed();
    }

    private Optional<Transaction> transaction(Job job) {
        return guards.attribute(job.method(), job.target())
                .filter(any -> !AnnotatedElementUtils.hasAnnotation(job.method(), Fenced.class))
                .filter(any -> CallEnd.of(job.method(), job.target()).isOnReturn())
                .flatMap(attribute -> guards.database(job.method(), job.target())
                        .filter(database -> !isChosenAtFirstStatement(database))
                        .map(database -> new Transaction(attribute, guards.in(database))));
    }

    /** The method may choose its tenant before that. After an earlier insert, it would write to another one's data. */
    private static boolean isChosenAtFirstStatement(DataSource database) {
        if (!(database instanceof DelegatingDataSource proxy) || proxy.getTargetDataSource() == null) {
            return false;
        }
        var target = proxy.getTargetDataSource();
        return proxy instanceof LazyConnectionDataSourceProxy
                ? target instanceof AbstractRoutingDataSource || target instanceof DelegatingDataSource
                : isChosenAtFirstStatement(target);
    }
}

package dev.synod.spring.internal.call;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.transaction.TransactionEnd;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMethodMatcher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/** Fails the call of a job that returns although its transaction cannot commit. Its run would count as succeeded. */
public final class JobCommitAdvisor {

    private JobCommitAdvisor() {}

    /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
    public static DefaultPointcutAdvisor create() {
        var scheduled = new ComposablePointcut(new AnnotationMethodMatcher(Scheduled.class, true))
                .union(new AnnotationMethodMatcher(Schedules.class, true));
        var jobs = new ComposablePointcut(BeanMethods.with(LeaderOnly.class))
                .union(BeanMethods.with(Partitioned.class))
                .intersection(scheduled)
                .union(BeanMethods.with(OncePerCluster.class));
        return new DefaultPointcutAdvisor(jobs, (MethodInterceptor) call -> {
            var result = call.proceed();
            TransactionEnd.requireCommit(() -> MisusedAnnotationException.named(call.getMethod()));
            return result;
        });
    }
}

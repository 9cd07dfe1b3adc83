package dev.synod.spring.internal.call;

import dev.synod.client.LockOptions.Mode;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.internal.transaction.EarlierReads;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcher;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Refreshes what a caller has read before the lock of a method. For a fenced method, the fence's advice does it. */
public final class RefreshAdvisor {

    private RefreshAdvisor() {}

    /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
    public static DefaultPointcutAdvisor create() {
        var methods = new ComposablePointcut(BeanMethods.with(DistributedLock.class))
                .intersection(new StaticMethodMatcher() {
                    @Override
                    public boolean matches(Method called, Class<?> target) {
                        var method = AopUtils.getMostSpecificMethod(called, target);
                        return isWanted(method) && !AnnotatedElementUtils.hasAnnotation(method, Fenced.class);
                    }
                });
        return new DefaultPointcutAdvisor(methods, (MethodInterceptor) call -> {
            EarlierReads.refresh();
            return call.proceed();
        });
    }

    /** False if the method's lock says that it protects no data. */
    public static boolean isWanted(Method method) {
        var lock = AnnotatedElementUtils.findMergedAnnotation(method, DistributedLock.class);
        return lock == null || (lock.refresh() && lock.mode() != Mode.PERMIT);
    }
}

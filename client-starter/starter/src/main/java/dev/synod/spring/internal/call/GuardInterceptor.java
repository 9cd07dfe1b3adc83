package dev.synod.spring.internal.call;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/** Intercepts all methods with one annotation. Each method's guard is created once, and found without allocations. */
public final class GuardInterceptor implements MethodInterceptor {

    private final MethodGuardFactory guards;
    private final Map<Class<?>, Map<Method, MethodGuard>> made = new ConcurrentHashMap<>();

    public GuardInterceptor(MethodGuardFactory guards) {
        this.guards = guards;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        var target = invocation.getThis();
        var type = target == null ? invocation.getMethod().getDeclaringClass() : target.getClass();
        return guard(invocation.getMethod(), type).call(invocation);
    }

    /** Creates the guard now, so that errors in the annotation are found at start-up. */
    public void prepare(Method method, Class<?> target) {
        guard(method, target);
    }

    private MethodGuard guard(Method method, Class<?> target) {
        var ofTarget = made.get(target);
        if (ofTarget == null) {
            ofTarget = made.computeIfAbsent(target, any -> new ConcurrentHashMap<>());
        }
        var guard = ofTarget.get(method);
        return guard != null
                ? guard
                : ofTarget.computeIfAbsent(
                        method, asked -> guards.of(AopUtils.getMostSpecificMethod(asked, target), target));
    }
}

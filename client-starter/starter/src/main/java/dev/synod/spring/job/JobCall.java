package dev.synod.spring.job;

import dev.synod.spring.aop.CallEnd;
import dev.synod.spring.aop.ReturnKind;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** A call of a job's method, without arguments, on its bean's proxy. */
final class JobCall {

    private final Method method;
    private final Object bean;
    private final CallEnd end;

    JobCall(Method method, Object bean) {
        this.method = method;
        this.bean = bean;
        end = CallEnd.of(method, bean.getClass());
    }

    /** Whether the method returns before its work has begun. */
    boolean isAsync() {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(AopProxyUtils.ultimateTargetClass(bean), Async.class);
    }

    /** Whether the run is claimed in the thread of the caller. */
    boolean isInThisThread() {
        return end.returned() != ReturnKind.PUBLISHER && !isAsync();
    }

    /** Calls the method, and waits until its work is over if it returns a stage, a future or a publisher. */
    void run() throws InvocationTargetException {
        var call = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(call); // the class may be non-public, as with Spring's scheduler
        try {
            if (end.returned() == ReturnKind.PUBLISHER) {
                end.publisher().await(call, bean);
            } else {
                await(call.invoke(bean, new Object[method.getParameterCount()]));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + method, e);
        }
    }

    private static void await(@Nullable Object result) throws InvocationTargetException {
        var work = result instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : result;
        if (work instanceof Future<?> future) {
            try {
                future.get();
            } catch (ExecutionException e) {
                throw new InvocationTargetException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the work continues, and its run with it
            }
        }
    }
}

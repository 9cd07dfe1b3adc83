package dev.synod.spring.internal.schedule;

import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.ReturnKind;
import io.micrometer.observation.ObservationRegistry;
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
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;

/** A call of a method without arguments on its bean's proxy, so that the method's other annotations apply. */
final class BeanCall {

    private final Method method;
    private final Object bean;
    private final CallEnd end;
    private final boolean isAsync;

    BeanCall(Method method, Object bean) {
        this.method = method;
        this.bean = bean;
        var target = AopProxyUtils.ultimateTargetClass(bean);
        end = CallEnd.of(method, target);
        isAsync = isAsync(method, target);
    }

    static boolean isAsync(Method method, Class<?> target) {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(target, Async.class);
    }

    /** Whether the method returns before its work has begun. */
    boolean isAsync() {
        return isAsync;
    }

    /** Calls the method, and waits until its work is over if it returns a stage, a future or a publisher. */
    void run() {
        var call = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(call); // the class may be non-public, as with Spring's scheduler
        try {
            if (end.returned() == ReturnKind.PUBLISHER) {
                end.publisher().await(call, bean);
            } else {
                await(call.invoke(bean, new Object[method.getParameterCount()]));
            }
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowRuntimeException(e.getTargetException());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + method, e);
        }
    }

    /** As {@link #run}, with the observation that Spring gives each scheduled call. */
    void observe(ObservationRegistry registry) {
        var context = new ScheduledTaskObservationContext(bean, method);
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
                .observation(null, new DefaultScheduledTaskObservationConvention(), () -> context, registry)
                .observe(() -> {
                    run();
                    context.setComplete(true);
                });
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

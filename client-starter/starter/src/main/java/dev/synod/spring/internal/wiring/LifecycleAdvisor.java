package dev.synod.spring.internal.wiring;

import dev.synod.client.internal.Timers;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.leader.ElectionRegistry;
import dev.synod.spring.internal.leader.LedLifecycle;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.context.Lifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Intercepts {@code start} and {@code stop} of each {@link Lifecycle} bean with {@link LeaderOnly}, on its class or on
 * its {@code start()}, and leaves them to a {@link LedLifecycle}.
 */
public final class LifecycleAdvisor extends StaticMethodMatcherPointcutAdvisor {

    private static final long serialVersionUID = 1;

    private final transient Map<Object, LedLifecycle> led = Collections.synchronizedMap(new IdentityHashMap<>());
    private final transient ElectionRegistry elections;
    private final transient AnnotationTexts texts;
    private final transient Supplier<Timers> timers;
    private final transient Executor threads;

    public LifecycleAdvisor(
            ElectionRegistry elections, AnnotationTexts texts, Supplier<Timers> timers, Executor threads) {
        this.elections = elections;
        this.texts = texts;
        this.timers = timers;
        this.threads = threads;
        setOrder(SynodAdvisors.ORDER - 1);
        setClassFilter(type -> annotation(type).isPresent());
        setAdvice((MethodInterceptor) this::intercept);
    }

    @Override
    public boolean matches(Method method, Class<?> target) {
        return isStart(method) || isStop(method);
    }

    private @Nullable Object intercept(MethodInvocation call) {
        var lifecycle = led.computeIfAbsent(call.getThis(), this::lead);
        if (isStart(call.getMethod())) {
            lifecycle.start((ProxyMethodInvocation) ((ProxyMethodInvocation) call).invocableClone());
        } else if (call.getArguments().length == 0) {
            timers.get().await(lifecycle.stop());
        } else {
            var unused = lifecycle.stop().thenRun((Runnable) call.getArguments()[0]);
        }
        return null;
    }

    private LedLifecycle lead(Object bean) {
        var name = election(bean.getClass()).orElseThrow();
        return new LedLifecycle((Lifecycle) bean, elections.of(name), timers.get(), threads);
    }

    /** The election that a bean of this class follows; empty if it has no annotation. */
    public Optional<String> election(Class<?> type) {
        return annotation(type).map(annotation -> {
            var start = ClassUtils.getMethod(type, "start");
            var name = texts.constantName(annotation.value(), start);
            AnnotationTexts.requireNotReserved(name, start);
            return name;
        });
    }

    /** Spring asks this of each bean's class while the application starts, so a misuse stops the start. */
    private static Optional<LeaderOnly> annotation(Class<?> type) {
        var ofClass = Optional.ofNullable(AnnotatedElementUtils.findMergedAnnotation(type, LeaderOnly.class));
        if (!Lifecycle.class.isAssignableFrom(type)) {
            if (ofClass.isPresent()) {
                throw new MisusedAnnotationException(
                        type.getName(),
                        "has @LeaderOnly, but is no SmartLifecycle, so nothing could be started or stopped",
                        "Put the annotation on the methods that only the leader may run.");
            }
            return Optional.empty();
        }
        var found = ofClass.or(() -> ofMethod(ClassUtils.getMethod(type, "start")));
        Stream.of(type.getMethods())
                .filter(method -> isStart(method) || isStop(method) || method.getName().equals("isRunning"))
                .forEach(method -> requireFollows(method, found.isPresent()));
        return found;
    }

    private static void requireFollows(Method method, boolean isLed) {
        if (isStop(method) && ofMethod(method).isPresent()) {
            throw new MisusedAnnotationException(
                    method,
                    "has @LeaderOnly, but must run after the lead is lost",
                    "Put the annotation on the class only: Synod then calls start() and stop().");
        }
        if (isLed && Modifier.isFinal(method.getModifiers())) {
            throw new MisusedAnnotationException(
                    method,
                    "is final, so a Spring proxy cannot let it follow the lead",
                    "Put @LeaderOnly on a SmartLifecycle of your own, which starts and stops this bean.");
        }
    }

    private static Optional<LeaderOnly> ofMethod(Method method) {
        return Optional.ofNullable(AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class));
    }

    private static boolean isStart(Method method) {
        return method.getName().equals("start") && method.getParameterCount() == 0;
    }

    private static boolean isStop(Method method) {
        var parameters = method.getParameterTypes();
        return method.getName().equals("stop")
                && (parameters.length == 0 || (parameters.length == 1 && parameters[0] == Runnable.class));
    }
}

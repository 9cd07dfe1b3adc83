package dev.synod.spring.internal.call;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ReflectionUtils;
import reactor.core.CorePublisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Converts a method's results to Reactor's types and back. Loaded only if Reactor is on the class path. */
public final class PublisherResults {

    private final ReactiveAdapter adapter;

    private PublisherResults(ReactiveAdapter adapter) {
        this.adapter = adapter;
    }

    /** Empty if Spring cannot convert a publisher to this type. */
    static Optional<PublisherResults> of(Class<?> type) {
        return Optional.ofNullable(ReactiveAdapterRegistry.getSharedInstance().getAdapter(type))
                .filter(adapter -> type.isAssignableFrom(adapter.getReactiveType()))
                .map(PublisherResults::new);
    }

    /** Spring makes a Mono of each call of a suspending function, or a Flux if it returns a {@code Flow}. */
    static PublisherResults ofSuspending(Method method) {
        var type = new MethodParameter(method, -1).getParameterType();
        return of(isFlow(type) ? Flux.class : Mono.class).orElseThrow();
    }

    /** By name, because Kotlin may not be on the class path. */
    static boolean isFlow(Class<?> type) {
        return type.getName().equals("kotlinx.coroutines.flow.Flow");
    }

    /** Calls a method without arguments, and waits until its work is over. */
    public void await(Method method, Object target) throws InvocationTargetException, IllegalAccessException {
        var work = KotlinDetector.isSuspendingFunction(method)
                ? suspending(method, target)
                : flux(method.invoke(target, new Object[method.getParameterCount()]));
        try {
            work.blockLast();
        } catch (RuntimeException failure) {
            throw new InvocationTargetException(failure);
        }
    }

    /** By reflection: Spring's method has an overload with Kotlin's types, without which Java cannot compile a call. */
    private static Flux<?> suspending(Method method, Object target) {
        var invoke = ReflectionUtils.findMethod(
                CoroutinesUtils.class, "invokeSuspendingFunction", Method.class, Object.class, Object[].class);
        var result = ReflectionUtils.invokeMethod(requireNonNull(invoke), null, method, target, new Object[0]);
        return Flux.from((Publisher<?>) requireNonNull(result));
    }

    /** Whether Reactor's context reaches the publishers inside such a result. RxJava's types have none. */
    boolean passesContext() {
        return CorePublisher.class.isAssignableFrom(adapter.getReactiveType()) || isFlow(adapter.getReactiveType());
    }

    boolean isMultiValue() {
        return adapter.isMultiValue();
    }

    public boolean isNoValue() {
        return adapter.isNoValue();
    }

    boolean canBeEmpty() {
        return adapter.isMultiValue() || adapter.supportsEmpty();
    }

    public Flux<Object> flux(@Nullable Object result) {
        return result == null ? Flux.empty() : Flux.from(adapter.toPublisher(result));
    }

    /** The method's own type. A single value is passed on when the work behind it has completed. */
    public Object of(Flux<Object> work) {
        return adapter.fromPublisher(adapter.isMultiValue() ? work : work.singleOrEmpty());
    }
}

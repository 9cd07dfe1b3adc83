package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import dev.synod.spring.Fenced;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

/** Marks the advice for methods with {@link Fenced}, which another package implements: this one needs no JDBC. */
public interface FencingAdvice extends MethodInterceptor {

    /**
     * Checks at start-up that the tokens of a method can be checked.
     *
     * @throws dev.synod.spring.aop.MisusedAnnotationException if they cannot
     */
    default void check(Method method, Class<?> target) {}

    /** Stores the token for a call that will follow, before its caller begins the transaction that it will join. */
    default void raise(Method method, Class<?> target, @Nullable Object[] arguments, Lease lease) {}
}

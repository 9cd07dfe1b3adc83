package dev.synod.spring.internal.call;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Decides whether and how each call of one method runs. */
public interface MethodGuard {

    @Nullable Object call(MethodInvocation invocation) throws Throwable;
}

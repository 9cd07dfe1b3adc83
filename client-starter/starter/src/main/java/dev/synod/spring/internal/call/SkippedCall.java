package dev.synod.spring.internal.call;

import java.util.Optional;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * Tells an annotation whether a call did nothing, because another annotation of the same method has skipped it. Calls
 * of other methods are not concerned.
 */
final class SkippedCall {

    private static final String ATTRIBUTE = SkippedCall.class.getName();

    /** Of a call that nobody watches. */
    static final SkippedCall UNKNOWN = new SkippedCall();

    private volatile @Nullable String reason;

    /** Watches what the annotations further inside do with this call. */
    static SkippedCall watch(MethodInvocation invocation) {
        var watched = new SkippedCall();
        ((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, watched);
        return watched;
    }

    /** The annotation further outside that watches this call, if there is one. */
    static Optional<SkippedCall> watched(MethodInvocation invocation) {
        return invocation instanceof ProxyMethodInvocation call
                ? Optional.ofNullable((SkippedCall) call.getUserAttribute(ATTRIBUTE))
                : Optional.empty();
    }

    void because(RuntimeException refusal) {
        reason = String.valueOf(refusal.getMessage());
    }

    /** The result of a call that has not failed. */
    WorkResult result() {
        var told = reason;
        return told == null ? WorkResult.DONE : WorkResult.skipped(told);
    }
}

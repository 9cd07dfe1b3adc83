package dev.synod.spring.internal.lock;

import dev.synod.client.LockOptions;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.InvocationRules;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.transaction.LockUse;
import java.lang.reflect.Method;
import java.util.Optional;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link ClusterConcurrencyLimit}. Each call needs a permit of one lock. */
public final class ClusterConcurrencyLimitGuardFactory implements MethodGuardFactory {

    /** Before the names of limits, so that they are never those of other locks. */
    private static final String PREFIX = "limit.";

    private final LockSource.Context context;

    public ClusterConcurrencyLimitGuardFactory(LockSource.Context context) {
        this.context = context;
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, ClusterConcurrencyLimit.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @ClusterConcurrencyLimit: " + method);
        }
        var source = new LockSource(
                name(annotation.name(), method),
                permits(annotation.limit(), method),
                context.texts().duration("waitAtMost", annotation.waitAtMost(), method),
                new LockSource.Handling(Optional.empty(), false),
                context);
        // No parameter receives the permit: a HeldLock is that of @DistributedLock.
        return new InvocationRules(
                        annotation.otherwise(), annotation.fallback(), WhenLost.FENCE_ONLY, LockUse.class)
                .guard(method, target, source);
    }

    private NameTemplate name(String name, Method method) {
        // Checks the name alone first: behind the prefix, even an empty one would be valid.
        context.texts().name(name, method);
        return context.texts().name(PREFIX + name, method);
    }

    private static LockOptions permits(int limit, Method method) {
        try {
            return LockOptions.permits(limit);
        } catch (IllegalArgumentException e) {
            throw new MisusedAnnotationException(
                    method, "has limit = " + limit, "Write a limit from 1 to 1000000.");
        }
    }
}

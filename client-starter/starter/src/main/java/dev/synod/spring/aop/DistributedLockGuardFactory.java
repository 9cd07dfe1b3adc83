package dev.synod.spring.aop;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import java.lang.reflect.Method;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link DistributedLock}. */
final class DistributedLockGuardFactory implements MethodGuardFactory {

    private final LockSource.Context context;

    DistributedLockGuardFactory(LockSource.Context context) {
        this.context = context;
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, DistributedLock.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @DistributedLock: " + method);
        }
        var name = context.texts().name(annotation.name(), method);
        AnnotationTexts.requireNotReserved(name.toString(), method);
        var source = new LockSource(
                name,
                options(annotation, method),
                context.texts().duration("waitAtMost", annotation.waitAtMost(), method),
                context);
        return new InvocationRules(annotation.otherwise(), annotation.fallback(), annotation.whenLost(), HeldLock.class)
                .guard(method, target, source);
    }

    private LockOptions options(DistributedLock annotation, Method method) {
        var delay = context.texts().duration("lockDelay", annotation.lockDelay(), method);
        if (annotation.mode() != Mode.EXCLUSIVE && AnnotatedElementUtils.hasAnnotation(method, Fenced.class)) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Fenced, but its lock has mode = " + annotation.mode()
                            + ". It has several holders, and the newest one would fence the others",
                    "Use an exclusive lock, or remove @Fenced.");
        }
        try {
            return new LockOptions(annotation.mode(), annotation.permits(), delay);
        } catch (IllegalArgumentException e) {
            throw new MisusedAnnotationException(
                    method,
                    "has a @DistributedLock that no cluster grants: " + e.getMessage(),
                    "Set permits only with mode = PERMIT, and a lockDelay of up to 60s.");
        }
    }
}

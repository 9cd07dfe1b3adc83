package dev.synod.spring.internal.lock;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.InvocationRules;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.call.RefreshAdvisor;
import dev.synod.spring.internal.jpa.Versions;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link DistributedLock}. */
public final class DistributedLockGuardFactory implements MethodGuardFactory {

    private static final Logger LOG = LoggerFactory.getLogger(DistributedLockGuardFactory.class);

    private final LockSource.Context context;

    public DistributedLockGuardFactory(LockSource.Context context) {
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
        var options = options(annotation, method);
        var wait = context.texts().duration("waitAtMost", annotation.waitAtMost(), method);
        warnOfLostRepeats(method, options.lockDelay(), wait);
        // Without a wait, the next call at another instance could find the lock still taken, and skip its work.
        var handling = new LockSource.Handling(refresh(annotation, method), wait.compareTo(Duration.ZERO) > 0);
        var source = new LockSource(name, options, wait, handling, context);
        return new InvocationRules(annotation.otherwise(), annotation.fallback(), annotation.whenLost(), HeldLock.class)
                .guard(method, target, source);
    }

    private static Optional<Versions> refresh(DistributedLock annotation, Method method) {
        if (RefreshAdvisor.isWanted(method)) {
            return Optional.of(annotation.refreshVersions() ? Versions.REFRESH : Versions.KEEP);
        }
        if (annotation.refreshVersions()) {
            throw new MisusedAnnotationException(
                    method,
                    "has refreshVersions = true, but a lock with refresh = false or mode = PERMIT refreshes nothing",
                    "Remove one of these attributes.");
        }
        return Optional.empty();
    }

    /** The same expiry abandons a run and begins the delay. The next attempt would end without the lock. */
    private static void warnOfLostRepeats(Method method, Duration delay, Duration wait) {
        var job = AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class);
        if (job != null && job.maxAttempts() > 1 && !delay.isZero() && delay.compareTo(wait) >= 0) {
            LOG.warn(
                    "{} is not repeated if its process dies. Set a waitAtMost that is longer than its lockDelay",
                    MisusedAnnotationException.named(method));
        }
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

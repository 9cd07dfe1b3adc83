package dev.synod.spring.internal.leader;

import dev.synod.client.Leadership;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.InvocationRules;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.MethodGuardFactory;
import java.lang.reflect.Method;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link LeaderOnly}. */
public final class LeaderOnlyGuardFactory implements MethodGuardFactory {

    private final ElectionRegistry registry;
    private final AnnotationTexts texts;

    public LeaderOnlyGuardFactory(ElectionRegistry registry, AnnotationTexts texts) {
        this.registry = registry;
        this.texts = texts;
    }

    @Override
    public LeaseInvocation of(Method method, Class<?> target) {
        var annotation = annotation(method);
        return new InvocationRules(
                        annotation.otherwise(), annotation.fallback(), annotation.whenLost(), Leadership.class)
                .guard(method, target, election(method));
    }

    public ElectionParticipation election(Method method) {
        var name = texts.constantName(annotation(method).value(), method);
        AnnotationTexts.requireNotReserved(name, method);
        return registry.of(name);
    }

    private static LeaderOnly annotation(Method method) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @LeaderOnly: " + method);
        }
        return annotation;
    }
}

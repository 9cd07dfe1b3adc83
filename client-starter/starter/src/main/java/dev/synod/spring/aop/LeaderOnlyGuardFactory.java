package dev.synod.spring.aop;

import dev.synod.client.Leadership;
import dev.synod.spring.LeaderOnly;
import java.lang.reflect.Method;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link LeaderOnly}. */
final class LeaderOnlyGuardFactory implements MethodGuardFactory {

    private final ElectionRegistry registry;
    private final AnnotationTexts texts;

    LeaderOnlyGuardFactory(ElectionRegistry registry, AnnotationTexts texts) {
        this.registry = registry;
        this.texts = texts;
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @LeaderOnly: " + method);
        }
        var name = texts.constantName(annotation.value(), method);
        AnnotationTexts.requireNotReserved(name, method);
        return new InvocationRules(
                        annotation.otherwise(), annotation.fallback(), annotation.whenLost(), Leadership.class)
                .guard(method, target, registry.of(name));
    }
}

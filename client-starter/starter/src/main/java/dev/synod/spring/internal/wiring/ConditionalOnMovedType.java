package dev.synod.spring.internal.wiring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the application has the type, under either of its names. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnMovedType.IsPresent.class)
public @interface ConditionalOnMovedType {

    MovedType value();

    /** The condition. */
    final class IsPresent implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            var wanted = metadata.getAnnotations().get(ConditionalOnMovedType.class).getEnum("value", MovedType.class);
            return wanted.find(context.getClassLoader()).isPresent();
        }
    }
}

package dev.synod.spring.observability;

import dev.synod.spring.internal.wiring.MovedInterface;
import dev.synod.spring.internal.wiring.MovedType;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** What a health indicator shows, apart from the types of Spring Boot, which differ between its versions. */
record HealthReport(String status, Map<String, Object> details) {

    static final String UP = "UP";

    /** A {@code HealthIndicator} that shows these reports. */
    static MovedInterface<?> indicator(Supplier<HealthReport> reports) {
        var health = MovedType.HEALTH.type();
        return MovedInterface.supplying(MovedType.HEALTH_INDICATOR, () -> reports.get().as(health));
    }

    private Object as(Class<?> health) {
        try {
            var builder = health.getMethod("status", String.class).invoke(null, status);
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details);
            return builder.getClass().getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException unknown) {
            throw new IllegalStateException("cannot make a " + health.getName(), unknown);
        }
    }

    /** Matches as Spring Boot's {@code @ConditionalOnEnabledHealthIndicator("synod")} does. */
    static final class IsWanted implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            var settings = Binder.get(context.getEnvironment());
            return settings.bind("management.health.synod.enabled", Boolean.class)
                    .orElseGet(() -> settings.bind("management.health.defaults.enabled", Boolean.class).orElse(true));
        }
    }
}

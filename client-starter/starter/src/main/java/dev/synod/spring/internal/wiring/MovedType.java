package dev.synod.spring.internal.wiring;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** A type of Spring Boot that is in one package in version 4, and in another in 3.5. So no class links to it. */
public enum MovedType {
    HEALTH("health.contributor.Health", "actuate.health.Health"),
    HEALTH_BUILDER("health.contributor.Health$Builder", "actuate.health.Health$Builder"),
    HEALTH_INDICATOR("health.contributor.HealthIndicator", "actuate.health.HealthIndicator"),
    REST_CLIENT_CUSTOMIZER("restclient.RestClientCustomizer", "web.client.RestClientCustomizer"),
    REST_TEMPLATE_CUSTOMIZER("restclient.RestTemplateCustomizer", "web.client.RestTemplateCustomizer"),
    WEB_CLIENT_CUSTOMIZER("webclient.WebClientCustomizer", "web.reactive.function.client.WebClientCustomizer");

    private static final String BOOT = "org.springframework.boot.";

    private final String inFour;
    private final String inThree;

    MovedType(String inFour, String inThree) {
        this.inFour = BOOT + inFour;
        this.inThree = BOOT + inThree;
    }

    /** The type; empty if the application lacks its library. */
    public Optional<Class<?>> find(@Nullable ClassLoader loader) {
        return Stream.of(inFour, inThree)
                .filter(name -> ClassUtils.isPresent(name, loader))
                .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
                .findFirst();
    }

    /** The type, for beans that are {@link ConditionalOnMovedType}. */
    public Class<?> type() {
        return find(MovedType.class.getClassLoader()).orElseThrow();
    }
}

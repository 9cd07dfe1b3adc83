package dev.synod.server.wiring;

import dev.synod.server.security.ApiSecurityConfiguration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.aot.AotApplicationContextInitializer;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.ClassUtils;

/**
 * Starts the instance from the context that the build prepared with Spring's ahead-of-time processing. That saves a
 * third of the start. No prepared context has JWTs, an archive or a shared log. If the settings need other beans,
 * Spring creates the context at the start, from the same classes.
 */
final class AotContext implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(AotContext.class);

    /** Spring sets it while the build prepares the context. */
    private static final String DRAWING = "spring.aot.processing";

    /** Settings with these prefixes decide which beans an instance has, */
    private static final Set<String> DECISIVE =
            Set.of("spring.", "management.", "server.", "synod.archive.", "synod.shared"); // -log, however it is spelt

    /** except these, which are read at the start in any case. */
    private static final Set<String> HARMLESS = Set.of(
            "server.port",
            "server.address",
            "server.ssl.",
            "management.server.",
            "spring.application.name",
            "spring.application.pid",
            "spring.application.version",
            "spring.ssl.",
            "spring.config.",
            "spring.aot.",
            "spring.backgroundpreinitializer.");

    private final Class<?> mainClass;

    /** The contexts that the build prepares. */
    enum Shape {
        /** Health and metrics have their own port. */
        SIDECAR("Sidecar"),
        /** The same with callers, as a voter in production has them. */
        SECURED("Secured"),
        /** Everything is on one port. */
        PLAIN("Plain");

        /** Prefix of the classes that Spring generates for it. */
        final String prefix;

        Shape(String prefix) {
            this.prefix = prefix;
        }
    }

    AotContext(Class<?> mainClass) {
        this.mainClass = mainClass;
    }

    /** Whether the build runs this process. Then the application context is processed, not started. */
    static boolean isBeingDrawn() {
        return Boolean.getBoolean(DRAWING);
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (isBeingDrawn()) {
            return;
        }
        shape(event.getEnvironment()).map(this::initializer).filter(this::isThere).ifPresent(drawn -> {
            SpringProperties.setFlag(AotDetector.AOT_ENABLED);
            event.getSpringApplication().addInitializers(AotApplicationContextInitializer.forInitializerClasses(drawn));
            LOG.debug("starts with the context that the build prepared");
        });
    }

    private String initializer(Shape shape) {
        return mainClass.getName() + "__" + shape.prefix + "ApplicationContextInitializer";
    }

    private boolean isThere(String type) {
        return ClassUtils.isPresent(type, mainClass.getClassLoader());
    }

    /** The prepared context that fits these settings, if there is one. */
    static Optional<Shape> shape(ConfigurableEnvironment environment) {
        var names = environment.getPropertySources().stream()
                .filter(source -> !source.getName().contains("class path resource")) // the application's defaults
                .filter(EnumerablePropertySource.class::isInstance)
                .flatMap(source -> Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames()))
                .map(name -> name.toLowerCase(Locale.ROOT).replace('_', '.'))
                .toList();
        if (names.stream().anyMatch(AotContext::isDecisive)) {
            return Optional.empty();
        }
        boolean areOperationsAside = SettingsReader.areOperationsAside(environment);
        if (environment.containsProperty(ApiSecurityConfiguration.FILE)) {
            return Optional.of(Shape.SECURED).filter(secured -> areOperationsAside);
        }
        if (areOperationsAside) {
            return Optional.of(Shape.SIDECAR);
        }
        return names.stream().anyMatch(name -> name.startsWith("management."))
                ? Optional.empty()
                : Optional.of(Shape.PLAIN);
    }

    private static boolean isDecisive(String name) {
        return DECISIVE.stream().anyMatch(name::startsWith) && HARMLESS.stream().noneMatch(name::startsWith);
    }
}

package dev.synod.spring.boot;

import dev.synod.spring.DeadLetter;
import dev.synod.spring.internal.wiring.MovedType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Registers what a native image needs by name: the API's records, the SQL scripts, and the embedded cluster. */
final class NativeHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        var records = new ClassPathScanningCandidateComponentProvider(false);
        records.setResourceLoader(new DefaultResourceLoader(loader));
        records.addIncludeFilter(new AssignableTypeFilter(Record.class));
        var json = new BindingReflectionHintsRegistrar();
        // The second package is there with an embedded cluster only.
        for (var shown : List.of("dev.synod.api", "dev.synod.service")) {
            for (var found : records.findCandidateComponents(shown)) {
                var type = ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), loader);
                json.registerReflectionHints(hints.reflection(), type);
            }
        }
        json.registerReflectionHints(hints.reflection(), DeadLetter.class);
        hints.resources().registerPattern("dev/synod/spring/*/schema-*.sql");
        hints.reflection()
                .registerTypeIfPresent(loader, EmbeddedEngine.CLUSTER, MemberCategory.INVOKE_PUBLIC_METHODS);
        registerLookups(hints, loader);
        registerPersistence(hints, loader);
    }

    /** What the starter finds by name, since it differs between Spring Boot 3.5 and 4. */
    private static void registerLookups(RuntimeHints hints, @Nullable ClassLoader loader) {
        Stream.of(MovedType.values()).flatMap(moved -> moved.find(loader).stream()).forEach(type -> {
            hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
            if (type.isInterface()) {
                hints.proxies().registerJdkProxy(type);
            }
        });
        registerScheduling(hints, loader);
        for (var owner : List.of(
                "org.springframework.kafka.config.AbstractKafkaListenerContainerFactory",
                "org.springframework.kafka.listener.AbstractMessageListenerContainer")) {
            hints.reflection().registerTypeIfPresent(
                    loader, owner, type -> type.withField("recordInterceptor").withField("batchInterceptor"));
        }
    }

    /** What a refresh reads and sets in Spring and Hibernate, and the managers that are asked for their DataSource. */
    private static void registerPersistence(RuntimeHints hints, @Nullable ClassLoader loader) {
        hints.reflection().registerTypeIfPresent(
                loader,
                "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean",
                type -> type.withField("entityManagerInitializer"));
        for (var kind : List.of("Bag", "List", "Set", "Map")) {
            var name = "org.hibernate.collection.spi.Persistent" + kind;
            if (ClassUtils.isPresent(name, loader)) { // its releases give the field of the elements different names
                ReflectionUtils.doWithLocalFields(
                        ClassUtils.resolveClassName(name, loader), hints.reflection()::registerField);
            }
        }
        for (var manager : List.of(
                "jdbc.datasource.DataSourceTransactionManager",
                "orm.jpa.JpaTransactionManager",
                "orm.jpa.hibernate.HibernateTransactionManager",
                "orm.hibernate5.HibernateTransactionManager")) {
            hints.reflection().registerTypeIfPresent(
                    loader, "org.springframework." + manager, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
    }

    /** The runner reads fields of Spring's schedulers and tasks, and makes a proxy for each job in code. */
    private static void registerScheduling(RuntimeHints hints, @Nullable ClassLoader loader) {
        Map.of(
                        "concurrent.ThreadPoolTaskScheduler", List.of("taskDecorator", "errorHandler"),
                        "concurrent.ConcurrentTaskScheduler", List.of("errorHandler", "scheduledExecutor"),
                        "concurrent.ConcurrentTaskExecutor", List.of("taskDecorator"),
                        "concurrent.ExecutorConfigurationSupport",
                                List.of("waitForTasksToCompleteOnShutdown", "awaitTerminationMillis"),
                        "config.Task$OutcomeTrackingRunnable", List.of("runnable"),
                        "annotation.ScheduledAnnotationReactiveSupport$SubscribingRunnable", List.of("contextSupplier"))
                .forEach((owner, fields) -> hints.reflection().registerTypeIfPresent(
                        loader, "org.springframework.scheduling." + owner, type -> fields.forEach(type::withField)));
        hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(Runnable.class));
    }
}

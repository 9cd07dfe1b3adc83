package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.Otherwise;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.collection.spi.PersistentBag;
import org.hibernate.collection.spi.PersistentList;
import org.hibernate.collection.spi.PersistentMap;
import org.hibernate.collection.spi.PersistentSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.FieldHint;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaTransactionManager;

/** Does an application's native image keep what is only found by reflection? Asked of what its build would be told. */
class NativeHintsTest {

    private static final Path API = Path.of("..", "..", "coordinator-service", "api", "src", "main", "java");
    private static final Path RESOURCES = Path.of("src", "main", "resources");

    private static final RuntimeHints HINTS = AheadOfTime.hintsFor(Application.class);

    /** By the API's sources, which know of no hints. */
    static Stream<Class<?>> records() throws IOException, ClassNotFoundException {
        var all = Stream.<Class<?>>builder();
        for (var source : files(API, ".java")) {
            var type = Class.forName(source.replace(".java", "").replace('/', '.'));
            Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses()))
                    .filter(Class::isRecord)
                    .forEach(all);
        }
        return all.build();
    }

    static List<String> scripts() throws IOException {
        return files(RESOURCES, ".sql");
    }

    @ParameterizedTest
    @MethodSource("records")
    void jsonBecomesARecordOfTheApiAndARecordJson(Class<?> type) throws ReflectiveOperationException {
        var components = type.getRecordComponents();
        var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);

        assertThat(HINTS).matches(reflection().onConstructorInvocation(type.getDeclaredConstructor(types)));
        for (var component : components) {
            assertThat(HINTS).matches(reflection().onMethodInvocation(component.getAccessor()));
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theScriptsOfTheTablesAreThere(String script) {
        assertThat(HINTS).matches(resource().forResource(script));
    }

    @Test
    void aListenerIsCalledWithWhatItsEventsBecome() throws ReflectiveOperationException {
        assertThat(HINTS)
                .matches(reflection().onMethodInvocation(Work.class.getDeclaredMethod("on", Order.class)))
                .matches(reflection().onConstructorInvocation(Order.class.getDeclaredConstructor(String.class)));
    }

    @Test
    void whatIsPublishedBecomesJson() throws ReflectiveOperationException {
        assertThat(HINTS).matches(reflection().onMethodInvocation(Payout.class.getDeclaredMethod("cents")));
    }

    @Test
    void aFallbackIsFound() throws ReflectiveOperationException {
        assertThat(HINTS).matches(reflection().onMethodInvocation(Work.class.getDeclaredMethod("other")));
    }

    @ParameterizedTest
    @ValueSource(classes = {PersistentBag.class, PersistentList.class, PersistentSet.class, PersistentMap.class})
    void aRefreshFindsTheElementsOfACollection(Class<?> type) {
        assertThat(Stream.of(type.getDeclaredFields())
                        .filter(field -> Collection.class.isAssignableFrom(field.getType())
                                || Map.class.isAssignableFrom(field.getType()))
                        .map(Field::getName))
                .isNotEmpty()
                .isSubsetOf(hintedFields(type));
    }

    @Test
    void theInitializerOfEntityManagersIsFound() {
        assertThat(hintedFields(AbstractEntityManagerFactoryBean.class)).contains("entityManagerInitializer");
    }

    @ParameterizedTest
    @ValueSource(classes = {JdbcTransactionManager.class, JpaTransactionManager.class})
    void aTransactionManagerTellsItsDatabase(Class<?> type) throws ReflectiveOperationException {
        assertThat(HINTS).matches(reflection().onMethodInvocation(type.getMethod("getDataSource")));
    }

    private static List<String> hintedFields(Class<?> type) {
        var hint = HINTS.reflection().getTypeHint(type);
        return hint == null ? List.of() : hint.fields().map(FieldHint::getName).toList();
    }

    private static List<String> files(Path folder, String ending) throws IOException {
        try (var all = Files.walk(folder)) {
            var names = all.map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .filter(name -> name.endsWith(ending) && !name.endsWith("package-info.java"))
                    .toList();
            assertThat(names).isNotEmpty();
            return names;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({SynodAutoConfiguration.class, AopAutoConfiguration.class})
    static class Application {

        @Bean
        Work work() {
            return new Work();
        }
    }

    record Order(String id) {}

    record Payout(long cents) {}

    static class Work {

        @CausalListener(topic = "orders")
        public void on(Order order) {}

        @CausalEvent(topic = "payouts")
        public Optional<Payout> pay() {
            return Optional.empty();
        }

        @LeaderOnly(value = "reports", otherwise = Otherwise.FALL_BACK, fallback = "other")
        public @Nullable String lead() {
            return "led";
        }

        public @Nullable String other() {
            return "did not";
        }
    }
}

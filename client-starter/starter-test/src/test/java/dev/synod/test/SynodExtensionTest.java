package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** JUnit fails a test if two extensions offer the same parameter, or none does. */
class SynodExtensionTest {

    /** The mode is {@code spring.test.constructor.autowire.mode} in {@code junit-platform.properties}. */
    @ParameterizedTest
    @ValueSource(strings = {"all", "annotated"})
    void exactlyOneExtensionResolvesTheControlInAConstructor(String mode) throws Exception {
        var constructor = Injected.class.getDeclaredConstructor(SynodControl.class);
        var parameter = answering(ParameterContext.class, Map.of(
                "getParameter", constructor.getParameters()[0],
                "getIndex", 0,
                "getDeclaringExecutable", constructor));
        var test = answering(ExtensionContext.class, Map.of(
                "getTestClass", Optional.of(Injected.class),
                "getConfigurationParameter", Optional.of(mode)));

        assertThat(new SynodExtension().supportsParameter(parameter, test))
                .isNotEqualTo(new SpringExtension().supportsParameter(parameter, test));
    }

    private static <T> T answering(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.get(method.getName())));
    }

    @ExtendWith(SpringExtension.class)
    record Injected(SynodControl synod) {}
}

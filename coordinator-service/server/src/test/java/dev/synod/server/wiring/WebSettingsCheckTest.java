package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** A setting of Spring Boot's web servers works on all requests, or stops the start. */
class WebSettingsCheckTest {

    @ParameterizedTest
    @CsvSource({
        "server.tomcat.accesslog.enabled, synod.audit.file",
        "server.compression.enabled, A proxy can compress",
        "server.servlet.context-path, add a prefix",
        "spring.webflux.base-path, add a prefix",
        "spring.mvc.servlet.path, add a prefix",
        "server.http2.enabled, Remove it",
        "management.endpoints.web.cors.allowed-origins, Remove it",
        "server.netty.idle-timeout, Remove it",
        "server.ssl.server-name-bundles[0].bundle, one certificate",
        "server.tomcat.max-connections, synod.http.max-connections",
        "server.tomcat.connection-timeout, synod.http.connection-timeout",
        "server.tomcat.remoteip.internal-proxies, synod.http.trusted-proxies",
        "server.forward-headers-strategy, synod.http.trusted-proxies"
    })
    void oneWithoutAnEffectIsRefusedWithTheRemedy(String name, String remedy) {
        var variable = name.toUpperCase(Locale.ROOT).replaceAll("[.\\[\\]-]+", "_");

        assertThatThrownBy(() -> check(new MapPropertySource("given", Map.of(name, "x"))))
                .hasMessageStartingWith(name + " would have no effect")
                .hasMessageContaining(remedy);
        assertThatThrownBy(() -> check(variables(variable))).hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVER_PORT", "SERVER_SSL_KEY_STORE", "SERVER_NAME", "SERVER_SERVICE_HOST"})
    void thoseThatWorkAndThoseOfOtherProgramsPass(String variable) {
        assertThatCode(() -> check(variables(variable))).doesNotThrowAnyException();
    }

    private static PropertySource<?> variables(String name) {
        return new SystemEnvironmentPropertySource("systemEnvironment", Map.of(name, "x"));
    }

    private static void check(PropertySource<?> source) {
        var environment = new MockEnvironment();
        environment.getPropertySources().addFirst(source);
        ConfigurationPropertySources.attach(environment);
        WebSettingsCheck.refuseIgnored(environment);
    }
}

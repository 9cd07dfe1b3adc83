package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Does an instance start although its settings for the TLS of health and metrics have no effect? */
class ManagementSslCheckTest {

    private static final String SSL = " --management.server.ssl.";
    private static final String API = "--server.ssl.bundle=api";

    @ParameterizedTest
    @ValueSource(strings = {
        SSL + "bundle=own",
        SSL + "enabled=true",
        "--server.port=7171 --management.server.port=7171" + SSL + "bundle=own",
        API + " --server.ssl.enabled=false" + SSL + "bundle=api",
        API + SSL + "bundle=own",
        API + SSL + "bundle=api" + SSL + "client-auth=need",
        API + SSL + "bundle=api" + SSL + "enabled-protocols=TLSv1.3",
        API + SSL + "bundle=api" + SSL + "enabled=true",
        API + SSL + "enabled=false"
    })
    void notOnThePortOfTheApi(String settings) {
        assertThatThrownBy(() -> start(settings))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessage("management.server.ssl is set, but health and metrics share the API's port, so only"
                        + " server.ssl applies to them. Give them their own port with management.server.port and"
                        + " management.server.address, or remove management.server.ssl");
    }

    @Test
    void norIfAVariableHasTheSetting() {
        var variables = new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of("MANAGEMENT_SERVER_SSL_BUNDLE", "own"));

        assertThatThrownBy(() -> start(variables)).hasMessageStartingWith("management.server.ssl is set");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        API,
        SSL + "enabled=false",
        SSL + "enabled=false" + SSL + "bundle=own",
        API + SSL + "bundle=api",
        API + SSL + "bundle=api" + SSL + "client-auth=none",
        API + " --server.ssl.client-auth=need" + SSL + "bundle=api" + SSL + "clientAuth=NEED",
        API + " --server.ssl.ciphers=a,b" + SSL + "bundle=api" + SSL + "ciphers=a,b"
    })
    void settingsMayRepeatWhatHoldsForTheApi(String settings) {
        assertThatCode(() -> start(settings)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "--management.server.port=7173",
        "--management.server.port=0 --server.port=0",
        "--management.server.port=-1",
        "--server.address=0.0.0.0 --synod.security.open=true"
    })
    void anySettingIsAllowedIfHealthAndMetricsAreNotOnThePortOfTheApi(String ports) {
        assertThatCode(() -> start(ports + SSL + "bundle=own")).doesNotThrowAnyException();
    }

    private static void start(String settings) {
        start(new SimpleCommandLinePropertySource(settings.strip().split(" ")));
    }

    private static void start(PropertySource<?> settings) {
        try (var context = new GenericApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(settings);
            new SettingsReader().initialize(context);
        }
    }
}

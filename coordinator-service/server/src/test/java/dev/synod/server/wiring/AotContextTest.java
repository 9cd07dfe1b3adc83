package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.wiring.AotContext.Shape;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Is an instance that was put together before its settings were known used only where they ask for no other? */
class AotContextTest {

    private static final Map<String, Object> SIDECAR = Map.of(
            "SYNOD_NODE_ROLE", "observer",
            "SYNOD_CLUSTER_MEMBERS", "1=synod-0.synod-peers:7172",
            "SYNOD_PEER_SSLBUNDLE", "peers",
            "SPRING_SSL_BUNDLE_PEM_PEERS_TRUSTSTORE_CERTIFICATE", "/etc/synod/ca.crt",
            "MANAGEMENT_SERVER_PORT", "7173",
            "MANAGEMENT_SERVER_ADDRESS", "0.0.0.0");

    private static StandardEnvironment environment(Map<String, Object> variables) {
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
        return environment;
    }

    @Test
    void thereIsOneForASidecarAndOneForThoseWhoSetNothing() {
        assertThat(AotContext.shape(environment(SIDECAR))).contains(Shape.SIDECAR);
        assertThat(AotContext.shape(environment(Map.of("SERVER_ADDRESS", "0.0.0.0")))).contains(Shape.SIDECAR);
        assertThat(AotContext.shape(environment(Map.of("SERVER_PORT", "7171")))).contains(Shape.PLAIN);
    }

    @Test
    void thereIsNoneForOtherPlacesOfHealth() {
        assertThat(AotContext.shape(environment(Map.of("SERVER_PORT", "7171", "MANAGEMENT_SERVER_PORT", "7171"))))
                .isEmpty();
        assertThat(AotContext.shape(environment(Map.of("MANAGEMENT_SERVER_PORT", "-1")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod.security.callers", "SYNOD_SECURITY_CALLERS"})
    void anInstanceWithCallersNeverGetsOneWithout(String callers) {
        assertThat(AotContext.shape(environment(Map.of(callers, "x", "SERVER_ADDRESS", "0.0.0.0"))))
                .contains(Shape.SECURED);
        assertThat(AotContext.shape(environment(Map.of(callers, "x")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.security.oauth2.resourceserver.jwt.issuer-uri",
                "synod.archive.url",
                "synod.shared-log.url",
                "SYNOD_SHAREDLOG_URL",
                "SYNOD_SHARED_LOG_URL",
                "spring.autoconfigure.exclude",
                "SPRING_APPLICATION_JSON",
                "management.endpoints.web.exposure.include",
                "server.forward-headers-strategy"
            })
    void leavesAloneWhoAsksForMore(String setting) {
        var environment = environment(SIDECAR);
        environment.getPropertySources().addFirst(new MapPropertySource("file", Map.of(setting, "x")));

        assertThat(AotContext.shape(environment)).isEmpty();
    }
}

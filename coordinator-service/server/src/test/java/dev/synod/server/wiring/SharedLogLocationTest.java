package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** What does a database's user without a database mean? */
class SharedLogLocationTest {

    private static SynodServerProperties settings(Map<String, String> values) {
        return new Binder(new MapConfigurationPropertySource(values))
                .bindOrCreate("synod", SynodServerProperties.class);
    }

    @Test
    void aForgottenUrlStartsNoClusterOfOne() {
        var settings = settings(Map.of("synod.shared-log.username", "ada"));

        assertThatThrownBy(() -> SharedLogLocation.ofServer(settings)).hasMessageContaining("--database URL");
    }

    @Test
    void aRestoredNodeStartsFromTheShellThatHasSealedTheLog() {
        var settings = settings(Map.of("synod.shared-log.username", "ada", "synod.cluster.members", "1=a:7172"));

        assertThat(SharedLogLocation.ofServer(settings)).isEmpty();
    }
}

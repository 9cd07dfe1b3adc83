package dev.synod.spring.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.spring.boot.SynodAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class BreakerMetricsTest {

    private static final String NOBODY = "http://127.0.0.1:1";

    @Test
    void anEndpointThatDoesNotAnswerShowsAnOpenBreaker() {
        var client = new RestSynodClient(RestSettings.of(List.of(URI.create(NOBODY))).withPatience(Duration.ZERO));
        var registry = new SimpleMeterRegistry();
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(SynodAutoConfiguration.class, SynodObservationAutoConfiguration.class))
                .withPropertyValues("synod.client.start=lazy")
                .withBean(SynodClient.class, () -> client)
                .run(context -> context.getBean(BreakerMetrics.class).bindTo(registry));

        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(() -> client.release("ledger", "h")).isInstanceOf(SynodException.Unavailable.class);
        }

        assertThat(List.of(value(registry, "closed"), value(registry, "open"))).containsExactly(0.0, 1.0);
        assertThat(client.breakerStates()).hasSize(1); // and the gauges' weak reference has lived until here
    }

    private static double value(MeterRegistry registry, String state) {
        return registry.get("synod.endpoint.breaker").tags("endpoint", NOBODY, "state", state).gauge().value();
    }
}

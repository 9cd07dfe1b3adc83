package dev.synod.spring.observability;

import dev.synod.client.SynodClient;
import dev.synod.client.rest.RestSynodClient;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.springframework.beans.factory.ObjectProvider;

/** The state of the circuit breaker of each endpoint, as meters. An embedded cluster has none. */
record BreakerMetrics(ObjectProvider<SynodClient> clients) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        if (clients.getIfUnique() instanceof RestSynodClient client) {
            client.breakerStates().keySet().forEach(endpoint -> bind(client, endpoint, registry));
        }
    }

    private static void bind(RestSynodClient client, URI endpoint, MeterRegistry registry) {
        for (var state : List.of(State.CLOSED, State.OPEN, State.HALF_OPEN)) {
            Gauge.builder("synod.endpoint.breaker", client, now -> now.breakerStates().get(endpoint) == state ? 1 : 0)
                    .description("1 for the current state of an endpoint's circuit breaker, 0 for all others")
                    .tag("endpoint", endpoint.toString())
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }
}

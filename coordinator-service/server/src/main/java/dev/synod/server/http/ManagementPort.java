package dev.synod.server.http;

import dev.synod.server.rest.http.WebFluxPages;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.reactive.ReactiveWebServerConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/**
 * The second port, which serves only health and metrics. Anyone may connect to it. Its requests carry no causal context
 * and its clients are few, so its limits are low.
 */
@Configuration(proxyBeanMethods = false)
@Import({ReactiveWebServerConfiguration.class, NoWebSockets.class})
public class ManagementPort {

    private static final int HEADER_BYTES = 8 << 10;
    private static final HeapLimits LIMITS = new HeapLimits(128, 64, 0, 0, 0);

    @Bean
    WebServerFactoryCustomizer<HttpPortFactory> operationsPort(JsonMapper mapper) {
        return port -> port.with(webFlux -> new HttpPort.Rules(
                new WebFluxPages(webFlux, mapper), new Admission(LIMITS), HttpSettings.STANDARD, HEADER_BYTES, mapper));
    }
}

package dev.synod.server.http;

import dev.synod.server.rest.http.Dispatcher;
import dev.synod.server.rest.http.WebFluxPages;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.web.server.ConditionalOnManagementPort;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextFactory;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.autoconfigure.reactive.ReactiveWebServerConfiguration;
import org.springframework.boot.web.server.reactive.ReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.web.server.WebFilter;
import tools.jackson.databind.json.JsonMapper;

/** The API's port as Spring beans. It needs the {@link Dispatcher.Parts}. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ServerProperties.class)
@Import({ReactiveWebServerConfiguration.class, NoWebSockets.class})
public class HttpConfiguration {

    @Bean
    HeapLimits httpLimits(ServerProperties server) {
        return Ssl.isEnabled(server.getSsl()) ? HeapLimits.ofThisProcessWithTls() : HeapLimits.ofThisProcess();
    }

    @Bean
    Admission admission(HeapLimits limits) {
        return new Admission(limits);
    }

    @Bean
    MeterBinder refusedRequests(Admission admission) {
        return registry -> FunctionCounter.builder("synod.http.refused", admission, Admission::refused)
                .description("requests that were refused before they were read, because of too many others")
                .register(registry);
    }

    @Bean
    HttpPortFactory apiPort(
            Admission admission, ServerProperties server, ObjectProvider<HttpSettings> given, BeanFactory beans) {
        int headerBytes = Math.toIntExact(server.getMaxHttpRequestHeaderSize().toBytes());
        return new HttpPortFactory().with(webFlux -> {
            refuseFilters(beans);
            var mapper = beans.getBean(JsonMapper.class);
            return new HttpPort.Rules(
                    new Dispatcher(beans.getBean(Dispatcher.Parts.class), new WebFluxPages(webFlux, mapper)),
                    admission,
                    given.getIfAvailable(() -> HttpSettings.STANDARD),
                    headerBytes,
                    mapper);
        });
    }

    /** They would see the pages and the probes, and no request of the API. */
    private static void refuseFilters(BeanFactory beans) {
        Stream.of(WebFilter.class, HttpHandlerDecoratorFactory.class)
                .flatMap(type -> beans.getBeanProvider(type).stream())
                .findFirst()
                .ifPresent(filter -> {
                    throw new IllegalStateException(filter.getClass().getName()
                            + " would not see the requests of the API. Make it a bean of the type RequestCheck");
                });
    }

    @Bean
    @ConditionalOnManagementPort(ManagementPortType.DIFFERENT)
    static ManagementContextFactory managementPort() {
        return new ManagementContextFactory(
                WebApplicationType.REACTIVE, ReactiveWebServerFactory.class, ManagementPort.class);
    }
}

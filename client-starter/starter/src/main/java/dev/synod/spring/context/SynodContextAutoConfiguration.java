package dev.synod.spring.context;

import dev.synod.client.Events;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.wiring.ConditionalOnMovedType;
import dev.synod.spring.internal.wiring.MovedInterface;
import dev.synod.spring.internal.wiring.MovedType;
import jakarta.servlet.Filter;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Configures how applications send each other their causal context. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean(Events.class)
@ConditionalOnBooleanProperty(name = "synod.client.context.enabled", matchIfMissing = true)
@EnableConfigurationProperties(SynodContextProperties.class)
public final class SynodContextAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    ContextHeader synodContextHeader(SynodContextProperties settings) {
        return new ContextHeader(settings.hosts());
    }

    /** For requests of a RestClient or a RestTemplate. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RestClient.class)
    @ConditionalOnMovedType(MovedType.REST_CLIENT_CUSTOMIZER)
    static class OfRestClient {

        @Bean
        static MovedInterface<?> synodRestClientCustomizer(ObjectProvider<ContextHeader> header) {
            return MovedInterface.accepting(
                    MovedType.REST_CLIENT_CUSTOMIZER,
                    RestClient.Builder.class,
                    client -> interceptor(header.getObject()).ifPresent(client::requestInterceptor));
        }

        @Bean
        static MovedInterface<?> synodRestTemplateCustomizer(ObjectProvider<ContextHeader> header) {
            return MovedInterface.accepting(
                    MovedType.REST_TEMPLATE_CUSTOMIZER,
                    RestTemplate.class,
                    client -> interceptor(header.getObject()).ifPresent(client.getInterceptors()::add));
        }

        /** Only if it is needed: with an interceptor, Spring keeps the whole body of each request in memory. */
        private static Optional<ContextInterceptor> interceptor(ContextHeader header) {
            return Optional.of(header).filter(ContextHeader::hasHosts).map(ContextInterceptor::new);
        }
    }

    /** For received servlet requests. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(Filter.class)
    static class OfServlets {

        /** Early, so that events which other filters publish belong to the request too. */
        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE + 10)
        @ConditionalOnMissingBean
        ContextFilter synodContextFilter(ContextHeader header) {
            return new ContextFilter(header);
        }
    }

    /** For Kafka records. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(AbstractKafkaListenerContainerFactory.class)
    @ConditionalOnBooleanProperty("synod.client.context.kafka")
    static class OfKafka {

        @Bean
        static KafkaFactoryCustomizer synodKafkaFactories(
                ObjectProvider<ContextHeader> header, ObjectProvider<KafkaListenerEndpointRegistry> registries) {
            return new KafkaFactoryCustomizer(header, registries);
        }
    }

    /** For requests of a WebClient. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClient.class)
    @ConditionalOnMovedType(MovedType.WEB_CLIENT_CUSTOMIZER)
    static class OfWebClient {

        @Bean
        static MovedInterface<?> synodWebClientCustomizer(ObjectProvider<ContextHeader> header) {
            return MovedInterface.accepting(
                    MovedType.WEB_CLIENT_CUSTOMIZER,
                    WebClient.Builder.class,
                    client -> client.filter(new ContextExchangeFilter(header.getObject())));
        }
    }
}

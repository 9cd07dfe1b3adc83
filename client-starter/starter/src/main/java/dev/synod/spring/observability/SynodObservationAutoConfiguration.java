package dev.synod.spring.observability;

import dev.synod.client.Elections;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.rest.TraceHeader;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.operator.ProblemMonitor;
import dev.synod.spring.listener.Deliveries;
import dev.synod.spring.listener.Listeners;
import dev.synod.spring.observability.ObservedBeans.ObservedDeliveries;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/** Configures observations if the application has an {@code ObservationRegistry}, and meters if it has Micrometer. */
@AutoConfiguration(
        after = SynodAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration"
        })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean({SynodSession.class, Elections.class})
public final class SynodObservationAutoConfiguration {

    /** If there is an {@code ObservationRegistry}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ObservationRegistry.class)
    @ConditionalOnBean(ObservationRegistry.class)
    static class OfObservations {

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Observations synodObservations(
                ObjectProvider<ObservationRegistry> registry,
                ObjectProvider<SynodObservationConvention> convention,
                ObjectProvider<SynodSession> session) {
            return new Observations(
                    SingletonSupplier.of(registry::getObject),
                    SingletonSupplier.ofNullable(convention::getIfAvailable),
                    SingletonSupplier.of(session::getObject));
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static ObservedBeans synodObservedBeans(Observations observations) {
            return new ObservedBeans(observations);
        }

        @Bean
        @ConditionalOnMissingBean(Deliveries.class)
        ObservedDeliveries synodObservedDeliveries(Observations observations) {
            return new ObservedDeliveries(observations);
        }
    }

    /** If the application records traces. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    static class OfTraces {

        @Bean
        @ConditionalOnMissingBean(TraceHeader.class)
        CurrentTrace synodTraceHeader(ObjectProvider<Tracer> tracers) {
            return new CurrentTrace(tracers);
        }
    }

    /** If Micrometer's meters are available. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class OfMeters {

        @Bean
        @ConditionalOnMissingBean
        ElectionMetrics synodElectionMetrics(SynodSession session, Elections elections, SynodAdvisors advice) {
            return new ElectionMetrics(session, elections, advice.elections());
        }

        @Bean
        @ConditionalOnMissingBean
        CheckupMetrics synodCheckupMeters(ProblemMonitor monitor) {
            return new CheckupMetrics(monitor);
        }

        @Bean
        BreakerMetrics synodBreakerMeters(ObjectProvider<SynodClient> clients) {
            return new BreakerMetrics(clients);
        }

        @Bean
        @ConditionalOnMissingBean
        ListenerMetrics synodListenerMeters(ObjectProvider<Listeners> listeners) {
            return new ListenerMetrics(listeners);
        }
    }
}

package dev.synod.spring.internal.dashboard;

import dev.synod.client.SynodClient;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.operator.EndpointAccess;
import dev.synod.spring.internal.operator.Operators;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Configures the dashboard, if Actuator exposes it on the web. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnWebApplication
@ConditionalOnBean(SynodClient.class)
@ConditionalOnAvailableEndpoint(endpoint = DashboardEndpoint.class, exposure = EndpointExposure.WEB)
@ImportRuntimeHints(SynodDashboardAutoConfiguration.Hints.class)
public final class SynodDashboardAutoConfiguration {

    @Bean
    DashboardEndpoint synodDashboardEndpoint() {
        return new DashboardEndpoint();
    }

    @Bean
    Dashboard synodDashboard(SynodClient client, Environment settings) {
        return new Dashboard(
                new Operators(client), new EndpointAccess(settings, DashboardEndpoint.ID), EventValues.of(settings));
    }

    /** What a native image needs by name. */
    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
            hints.resources()
                    .registerPattern("dev/synod/dashboard/*")
                    .registerPattern("META-INF/maven/org.webjars.npm/*/pom.properties")
                    .registerPattern("META-INF/resources/webjars/d3/*/dist/d3.min.js")
                    .registerPattern("META-INF/resources/webjars/uplot/*/dist/*");
            new BindingReflectionHintsRegistrar().registerReflectionHints(
                    hints.reflection(), DashboardRequest.Csrf.class);
        }
    }
}

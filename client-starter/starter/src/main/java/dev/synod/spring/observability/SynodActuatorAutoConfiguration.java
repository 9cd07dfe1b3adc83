package dev.synod.spring.observability;

import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.operator.EndpointAccess;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.internal.operator.ProblemMonitor;
import dev.synod.spring.internal.wiring.ConditionalOnMovedType;
import dev.synod.spring.internal.wiring.MovedInterface;
import dev.synod.spring.internal.wiring.MovedType;
import dev.synod.spring.listener.Listeners;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Configures Synod's health, info and endpoint, if the actuator is present. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean({SynodSession.class, Elections.class})
public final class SynodActuatorAutoConfiguration {

    /** If health is available. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMovedType(MovedType.HEALTH_INDICATOR)
    @Conditional(HealthReport.IsWanted.class)
    static class OfHealth {

        @Bean
        static MovedInterface<?> synodHealthIndicator(ObjectProvider<SynodSession> session) {
            return HealthReport.indicator(() -> health(session.getObject()));
        }

        @Bean
        static MovedInterface<?> synodListenersHealthIndicator(ObjectProvider<Listeners> listeners) {
            return HealthReport.indicator(new ListenerHealth(listeners)::health);
        }

        @Bean
        static MovedInterface<?> synodProblemsHealthIndicator(ObjectProvider<ProblemMonitor> monitor) {
            return HealthReport.indicator(new ProblemHealth(monitor)::health);
        }

        /** Shows if this process has a session. Sends no request. */
        private static HealthReport health(SynodSession session) {
            var state = session.state();
            var details = new LinkedHashMap<String, Object>(switch (state) {
                case SAFE, JEOPARDY -> Map.of("remaining", session.remaining());
                case CONNECTING, EXPIRED -> Map.of("lastFailure", session.lastFailure());
                case CLOSED -> Map.<String, Object>of();
            });
            session.session().ifPresent(id -> details.put("session", id));
            details.put("state", state);
            return new HealthReport(details.containsKey("remaining") ? HealthReport.UP : "OUT_OF_SERVICE", details);
        }
    }

    /** If endpoints are available. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class OfEndpoints {

        /** The setting as a property and as an environment variable. */
        private static final Pattern TOKEN = Pattern.compile("(?i).*synod[._-]client[._-]token");

        @Bean
        @ConditionalOnAvailableEndpoint(endpoint = SynodEndpoint.class)
        @ConditionalOnMissingBean
        SynodEndpoint synodEndpoint(
                SynodSession session,
                Elections elections,
                SynodAdvisors advice,
                ObjectProvider<Listeners> listeners,
                SynodClient client,
                ProblemMonitor monitor) {
            var report = new ElectionReport(session, elections, advice.elections());
            return new SynodEndpoint(session, report, listeners, new Operators(client), monitor);
        }

        @Bean
        @ConditionalOnAvailableEndpoint(endpoint = SynodEndpoint.class, exposure = EndpointExposure.WEB)
        @ConditionalOnMissingBean
        SynodOperations synodOperations(SynodClient client, ProblemMonitor monitor, Environment settings) {
            return new SynodOperations(new Operators(client), monitor, new EndpointAccess(settings, "synod"));
        }

        /** Hides the token in {@code env} and {@code configprops} even if the application shows its values there. */
        @Bean
        SanitizingFunction synodTokenSanitizingFunction() {
            return SanitizingFunction.sanitizeValue().ifKeyMatches(TOKEN);
        }

        @Bean
        @ConditionalOnEnabledInfoContributor("synod")
        @ConditionalOnMissingBean
        SessionContributor synodInfoContributor(SynodSession session) {
            return new SessionContributor(session);
        }
    }

    /** Adds this process's session and the elections that it leads to {@code /actuator/info}. */
    static final class SessionContributor implements InfoContributor {

        private final SynodSession session;

        SessionContributor(SynodSession session) {
            this.session = session;
        }

        @Override
        public void contribute(Info.Builder info) {
            var leads = session.tenures().stream()
                    .map(SynodSession.Tenure::lease)
                    .filter(Leadership.class::isInstance)
                    .map(lead -> lead.name())
                    .sorted()
                    .toList();
            info.withDetail(
                    "synod", new TreeMap<>(Map.of("session", session.session().orElse("none"), "leads", leads)));
        }
    }
}

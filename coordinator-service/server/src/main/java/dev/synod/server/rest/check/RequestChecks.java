package dev.synod.server.rest.check;

import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RequestCheck.Verdict;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.server.security.AuditSettings;
import dev.synod.server.security.CallerAuthentication;
import dev.synod.service.NodeClient;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/**
 * The list of checks, in their order. To add one, add a bean of the type {@link RequestCheck}.
 *
 * <p>The build prepares the context. So a check that depends on another setting than the callers file always exists.
 */
@Configuration(proxyBeanMethods = false)
public class RequestChecks {

    @Bean
    @Order(10)
    Audit audit(JsonMapper mapper, ObjectProvider<AuditSettings> settings, MeterRegistry registry, Environment given) {
        var audit = new Audit(settings.getIfAvailable(() -> AuditSettings.OFF), mapper, knowsCallers(given));
        FunctionCounter.builder("synod.audit.lost", audit, Audit::lost)
                .description("lines that the audit log lacks")
                .register(registry);
        return audit;
    }

    @Bean
    @Order(20)
    RequestCheck localHost(ServerProperties server, Environment environment) {
        var hosts = Binder.get(environment).bind("synod.security.hosts", String[].class).orElse(new String[0]);
        return server.getAddress() != null && server.getAddress().isLoopbackAddress() && !knowsCallers(environment)
                ? new LocalHostCheck(String.join(",", hosts))
                : (_, _) -> Verdict.PASSED;
    }

    @Bean
    @Order(30)
    @ConditionalOnProperty(ApiSecurityConfiguration.FILE)
    RequestCheck knownCaller(CallerAuthentication callers) {
        return new CallerCheck(callers);
    }

    @Bean
    @Order(40)
    @ConditionalOnProperty(ApiSecurityConfiguration.FILE)
    RequestCheck rights() {
        return new RightsCheck();
    }

    /** The last one, since it may wait. */
    @Bean
    @Order(50)
    RequestCheck parameters(NodeClient node, RequestContexts contexts) {
        return new ParameterCheck(node, contexts);
    }

    private static boolean knowsCallers(Environment environment) {
        return environment.containsProperty(ApiSecurityConfiguration.FILE);
    }
}

package dev.synod.server.rest;

import dev.synod.server.rest.connection.Admission;
import dev.synod.server.rest.connection.AdmissionValve;
import dev.synod.server.rest.connection.HeapLimits;
import dev.synod.server.rest.connection.WatchedProtocol;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.json.JsonMapper;

/**
 * Configures the second Tomcat, which serves health and metrics on their own port. Anyone may connect to it. Its
 * requests carry no causal context and its clients are few, so its limits are low.
 */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
public class ManagementPort {

    private static final String HEADER_BYTES = "8192";
    private static final HeapLimits LIMITS = new HeapLimits(128, 64, 8, 8, 0, 0);

    @Bean
    static MessageSource messageSource() {
        return new UntranslatedMessages();
    }

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> managementTomcat(JsonMapper mapper) {
        return tomcat -> {
            var admission = new Admission(LIMITS, mapper);
            WatchedProtocol.use(tomcat, admission);
            tomcat.addEngineValves(new AdmissionValve(admission, mapper));
            tomcat.addConnectorCustomizers(connector -> {
                connector.setProperty("maxHttpRequestHeaderSize", HEADER_BYTES);
                connector.setProperty("maxHttpResponseHeaderSize", HEADER_BYTES);
            });
        };
    }
}

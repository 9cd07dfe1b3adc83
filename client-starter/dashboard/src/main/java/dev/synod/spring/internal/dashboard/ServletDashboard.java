package dev.synod.spring.internal.dashboard;

import dev.synod.spring.internal.dashboard.DashboardRequest.Csrf;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/** Serves the dashboard with Spring MVC, on the port that Actuator has. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(DispatcherServlet.class)
final class ServletDashboard {

    @Bean
    SimpleUrlHandlerMapping synodDashboardMapping(
            ObjectProvider<Dashboard> dashboard, ObjectProvider<PathMappedEndpoints> endpoints) {
        var handlers = DashboardEndpoint.mapping(dashboard, endpoints, Handler::new);
        return new SimpleUrlHandlerMapping(handlers, DashboardEndpoint.ORDER);
    }

    private record Handler(Dashboard dashboard, String endpoint) implements HttpRequestHandler {

        @Override
        public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
            var query = new HashMap<String, String>();
            request.getParameterMap().forEach((name, values) -> query.put(name, values[0]));
            var body = request.getInputStream().readNBytes(DashboardRequest.LARGEST_BODY + 1);
            var path = ServletRequestPathUtils.parseAndCache(request).pathWithinApplication();
            var answer = dashboard.serve(new DashboardRequest(
                    request.getMethod(),
                    DashboardRequest.rootOf(endpoint),
                    DashboardRequest.below(endpoint, path),
                    query,
                    request::getHeader,
                    new String(body, StandardCharsets.UTF_8),
                    new DashboardRequest.Login(request.getUserPrincipal(), request::isUserInRole),
                    () -> Optional.ofNullable(request.getAttribute(OfSecurity.TOKEN))
                            .map(OfSecurity::csrf)
                            .orElse(Csrf.NONE)));
            response.setStatus(answer.getStatusCode().value());
            answer.getHeaders().forEach((name, values) -> response.setHeader(name, String.join(", ", values)));
            response.getOutputStream().write(Objects.requireNonNullElse(answer.getBody(), new byte[0]));
        }
    }

    /** Loaded only if Spring Security has left its token. */
    private static final class OfSecurity {

        static final String TOKEN = "org.springframework.security.web.csrf.CsrfToken";

        /**
         * If the token is kept in a cookie, Spring Security may expect that cookie's value in the header, as it does
         * for single-page applications. In the parameter it always expects what it has given.
         */
        static Csrf csrf(Object attribute) {
            var token = (CsrfToken) attribute;
            return token.getHeaderName().equalsIgnoreCase("X-XSRF-TOKEN")
                    ? new Csrf(Map.of(), Map.of(token.getParameterName(), token.getToken()))
                    : new Csrf(Map.of(token.getHeaderName(), token.getToken()), Map.of());
        }
    }
}

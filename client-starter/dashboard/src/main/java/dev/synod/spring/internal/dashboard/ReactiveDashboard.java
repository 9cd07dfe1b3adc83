package dev.synod.spring.internal.dashboard;

import dev.synod.spring.internal.dashboard.DashboardRequest.Csrf;
import dev.synod.spring.internal.dashboard.DashboardRequest.Login;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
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
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.web.server.csrf.CsrfToken;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Serves the dashboard with WebFlux, on the port that Actuator has. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ConditionalOnClass(DispatcherHandler.class)
final class ReactiveDashboard {

    @Bean
    SimpleUrlHandlerMapping synodDashboardMapping(
            ObjectProvider<Dashboard> dashboard, ObjectProvider<PathMappedEndpoints> endpoints) {
        var handlers = DashboardEndpoint.mapping(dashboard, endpoints, Handler::new);
        return new SimpleUrlHandlerMapping(handlers, DashboardEndpoint.ORDER);
    }

    private record Handler(Dashboard dashboard, String endpoint) implements WebHandler {

        private static final boolean HAS_SECURITY = ClassUtils.isPresent(
                "org.springframework.security.core.Authentication", Handler.class.getClassLoader());

        @Override
        public Mono<Void> handle(ServerWebExchange exchange) {
            var body = DataBufferUtils.join(DataBufferUtils.takeUntilByteCount(
                            exchange.getRequest().getBody(), DashboardRequest.LARGEST_BODY + 1))
                    .map(Handler::text)
                    .defaultIfEmpty("");
            var login = exchange.getPrincipal()
                    .map(user -> new Login(user, role -> HAS_SECURITY && OfSecurity.hasRole(user, role)))
                    .defaultIfEmpty(new Login(null, role -> false));
            return Mono.zip(body, login)
                    .publishOn(Schedulers.boundedElastic())
                    .map(read -> dashboard.serve(request(exchange, read.getT1(), read.getT2())))
                    .flatMap(answer -> write(answer, exchange.getResponse()));
        }

        private static String text(DataBuffer body) {
            try {
                return body.toString(StandardCharsets.UTF_8);
            } finally {
                DataBufferUtils.release(body);
            }
        }

        private DashboardRequest request(ServerWebExchange exchange, String body, Login login) {
            var request = exchange.getRequest();
            var query = new HashMap<String, String>();
            request.getQueryParams().forEach((name, values) -> query.put(name, Objects.toString(values.get(0), "")));
            return new DashboardRequest(
                    request.getMethod().name(),
                    DashboardRequest.rootOf(endpoint),
                    DashboardRequest.below(endpoint, request.getPath().pathWithinApplication()),
                    query,
                    request.getHeaders()::getFirst,
                    body,
                    login,
                    () -> Optional.ofNullable(exchange.getAttributes().get(OfSecurity.TOKEN))
                            .map(OfSecurity::csrf)
                            .orElse(Csrf.NONE));
        }

        private static Mono<Void> write(ResponseEntity<byte[]> answer, ServerHttpResponse response) {
            response.setStatusCode(answer.getStatusCode());
            answer.getHeaders().forEach(response.getHeaders()::put);
            return response.writeWith(Mono.justOrEmpty(answer.getBody()).map(response.bufferFactory()::wrap));
        }
    }

    /** Loaded only if the application has Spring Security. */
    private static final class OfSecurity {

        static final String TOKEN = "org.springframework.security.web.server.csrf.CsrfToken";

        static Csrf csrf(Object attribute) {
            var token = (CsrfToken) ((Mono<?>) attribute).blockOptional().orElseThrow();
            return new Csrf(Map.of(token.getHeaderName(), token.getToken()), Map.of());
        }

        static boolean hasRole(Principal user, String role) {
            return user instanceof Authentication known
                    && AuthorityUtils.authorityListToSet(known.getAuthorities()).contains("ROLE_" + role);
        }
    }
}

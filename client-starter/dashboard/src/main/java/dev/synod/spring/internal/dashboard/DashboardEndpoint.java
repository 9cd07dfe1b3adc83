package dev.synod.spring.internal.dashboard;

import java.util.Map;
import java.util.function.BiFunction;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Makes the dashboard an endpoint: Actuator exposes it, gives it its path, and links it, and Spring Security's rules
 * for endpoints cover all below that path. An operation cannot read headers, so {@link Dashboard} serves the requests.
 */
@WebEndpoint(id = DashboardEndpoint.ID, defaultAccess = Access.READ_ONLY)
final class DashboardEndpoint {

    static final String ID = "synoddashboard";

    /** Before Actuator's own mapping. */
    static final int ORDER = -101;

    /** Actuator knows only endpoints that have an operation. */
    @ReadOperation
    Map<String, String> page() {
        return Map.of("page", "Open this address in a browser. It needs Spring MVC or WebFlux.");
    }

    /** Maps the endpoint's path and all below it to a handler; nothing if it is not exposed. */
    static <H> Map<String, H> mapping(
            ObjectProvider<Dashboard> dashboard,
            ObjectProvider<PathMappedEndpoints> endpoints,
            BiFunction<Dashboard, String, H> handlerAt) {
        var served = dashboard.getIfAvailable();
        if (served == null) {
            return Map.of();
        }
        var known = endpoints.getIfAvailable();
        var path = known == null ? null : known.getPath(EndpointId.of(ID));
        return path == null ? Map.of() : Map.of(path + "/**", handlerAt.apply(served, path));
    }
}

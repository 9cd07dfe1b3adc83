package dev.synod.spring.internal.dashboard;

import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.http.server.PathContainer;

/**
 * A request to the dashboard, whichever web framework has received it.
 *
 * @param root the last segment of the endpoint's path
 * @param path what follows the endpoint's path
 * @param body at most one byte more than {@link #LARGEST_BODY}
 * @param csrf asks Spring Security for its token, which may create a session
 */
record DashboardRequest(
        String method,
        String root,
        PathContainer path,
        Map<String, String> query,
        Function<String, @Nullable String> headers,
        String body,
        SecurityContext security,
        Supplier<Csrf> csrf) {

    static final int LARGEST_BODY = 16 << 10;

    /** What a client adds to a change, so that Spring Security accepts it. */
    record Csrf(Map<String, String> headers, Map<String, String> query) {

        static final Csrf NONE = new Csrf(Map.of(), Map.of());
    }

    /** The user who is logged in. */
    record Login(@Nullable Principal principal, Predicate<String> roles) implements SecurityContext {

        @Override
        public @Nullable Principal getPrincipal() {
            return principal;
        }

        @Override
        public boolean isUserInRole(String role) {
            return roles.test(role);
        }
    }

    /** The part of a request's path that follows the endpoint's. */
    static PathContainer below(String endpoint, PathContainer withinApplication) {
        return withinApplication.subPath(PathContainer.parsePath(endpoint).elements().size());
    }

    static String rootOf(String endpoint) {
        return endpoint.substring(endpoint.lastIndexOf('/') + 1);
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(headers.apply(name));
    }

    Optional<String> user() {
        return Optional.ofNullable(security.getPrincipal()).map(Principal::getName);
    }
}

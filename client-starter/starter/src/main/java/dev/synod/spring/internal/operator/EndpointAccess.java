package dev.synod.spring.internal.operator;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Decides whether an endpoint of Actuator may change something. Only its own setting allows that. Spring Boot would
 * also take {@code enabled=true} or the default of all endpoints, which people have set for endpoints that only show.
 */
public record EndpointAccess(Environment settings, String endpoint) {

    public boolean allowsChanges() {
        return isUnrestricted("management.endpoint." + endpoint + ".access", "")
                && isUnrestricted("management.endpoints.access.max-permitted", "unrestricted");
    }

    private boolean isUnrestricted(String setting, String otherwise) {
        return Binder.get(settings).bind(setting, String.class).orElse(otherwise).strip()
                .equalsIgnoreCase("unrestricted");
    }

    /** The answer to a change that is not allowed. */
    public Problem refusal() {
        return Problem.of(
                ProblemType.FORBIDDEN,
                "This endpoint only shows. To allow changes, set management.endpoint." + endpoint
                        + ".access=unrestricted, and let only operators reach it.",
                Map.of());
    }
}

package dev.synod.server.security;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Import;

/**
 * Adds API security if a callers file is set. Without one, Spring Security is not even loaded, so requests on loopback
 * do not pay for it. That is why {@link ApiSecurity} is a separate class.
 */
@ConditionalOnProperty(ApiSecurityConfiguration.FILE)
@Import(ApiSecurity.class)
public class ApiSecurityConfiguration {

    /** The API requires authentication if this is set. */
    public static final String FILE = "synod.security.callers";
}

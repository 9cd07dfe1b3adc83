package dev.synod.client.rest;

import dev.synod.api.BearerToken;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Credentials for requests to Synod. Both parts are read for each request, so they may change at any time.
 *
 * @param token identifies this process; empty for no token
 * @param context for https connections; empty for the JVM's default
 */
public record ClientCredentials(Supplier<Optional<BearerToken>> token, Supplier<Optional<SSLContext>> context) {

    /** No token, and the JVM's default trust store. */
    public static final ClientCredentials PLAIN = new ClientCredentials(Optional::empty, Optional::empty);
}

package dev.synod.server.security;

import java.util.function.LongSupplier;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.SupplierJwtDecoder;

/**
 * Limits the wait for discovery. With only {@code issuer-uri}, Spring Security asks the issuer where its keys are.
 * Until that succeeds, each JWT would try it in turn, for 30 s or more.
 */
final class IssuerDiscovery implements JwtDecoder {

    private final SupplierJwtDecoder lazy;
    private final IssuerFetch fetch;
    private volatile boolean isDone;

    IssuerDiscovery(SupplierJwtDecoder lazy, LongSupplier nanos) {
        this.lazy = lazy;
        fetch = new IssuerFetch(nanos);
    }

    @Override
    public Jwt decode(String token) {
        if (!isDone) {
            fetch.attempt(this::discover).ifPresent(failure -> {
                throw failure.getCause() instanceof JwtDecoderInitializationException failed
                        ? failed
                        : new JwtDecoderInitializationException("discovery has not finished", failure);
            });
        }
        return lazy.decode(token);
    }

    /** Only a token starts discovery. The decoder refuses this one once discovery has succeeded. */
    private boolean discover() {
        try {
            lazy.decode("no JWT");
        } catch (BadJwtException expected) {
            isDone = true;
        }
        return isDone;
    }
}

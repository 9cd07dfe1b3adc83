package dev.synod.server.security;

import org.springframework.security.core.AuthenticationException;

/** A JWT cannot be verified now, because its issuer's keys are not available. */
public final class IssuerUnavailableException extends AuthenticationException {

    private static final long serialVersionUID = 1L;

    IssuerUnavailableException() {
        super("the token's issuer is not reachable");
    }
}

package dev.synod.server.security;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.Permission;
import dev.synod.server.security.VerifiedJwts.Claims;
import jakarta.servlet.http.HttpServletRequest;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.SupplierJwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;
import org.springframework.util.StringUtils;

/** Finds the caller by a bearer token, a JWT, or a client certificate. */
final class CallerAuthentication implements AuthenticationManager {

    private static final Logger LOG = LoggerFactory.getLogger(CallerAuthentication.class);
    private static final int DNS_NAME = 2;

    private final CallersFile file;
    private final Optional<JwtDecoder> decoder;
    private final CallerCertificates certificates;
    private final VerifiedJwts verified = new VerifiedJwts();
    private final AtomicLong minuteOfWarning = new AtomicLong(Long.MIN_VALUE);

    /** @param decoder verifies JWTs with the keys of their issuer; empty if none is configured */
    CallerAuthentication(CallersFile file, Optional<JwtDecoder> decoder, CallerCertificates certificates) {
        this.file = file;
        this.decoder = decoder.map(
                it -> it instanceof SupplierJwtDecoder lazy ? new IssuerDiscovery(lazy, System::nanoTime) : it);
        this.certificates = certificates;
    }

    @Override
    public Authentication authenticate(Authentication shown) {
        var proofs =
                switch (shown) {
                    case BearerTokenAuthenticationToken bearer -> bearing(bearer.getToken());
                    case PreAuthenticatedAuthenticationToken token
                    when token.getDetails() instanceof X509Certificate[] chain -> presenting(List.of(chain));
                    default -> new Proofs(List.of(), now -> true);
                };
        return switch (file.callers().authenticate(proofs.credentials(), Instant.now())) {
            case CallerLookup.Known(var caller) -> authenticated(caller, proofs);
            case CallerLookup.Expired() -> throw new CredentialsExpiredException("expired");
            case CallerLookup.Unknown() -> throw new BadCredentialsException("unknown");
        };
    }

    /** Empty if the token is not valid, or if only an issuer can tell. Never blocks. */
    Optional<Authentication> authenticateAtOnce(String secret) {
        return bearingAtOnce(secret).flatMap(this::knownAtOnce);
    }

    /** Empty for a JWT that only its issuer can verify. */
    private Optional<Proofs> bearingAtOnce(String secret) {
        var hash = TokenHash.shown(secret);
        return isJwt(secret)
                ? verified.find(hash, Instant.now()).map(token -> bearing(hash, Optional.of(token)))
                : Optional.of(bearing(hash, Optional.empty()));
    }

    /** The same for a certificate that a handshake has accepted. */
    Optional<Authentication> authenticateAtOnce(List<X509Certificate> chain) {
        return knownAtOnce(presenting(chain));
    }

    private Optional<Authentication> knownAtOnce(Proofs proofs) {
        return file.callers().authenticate(proofs.credentials(), Instant.now()) instanceof CallerLookup.Known known
                ? Optional.of(authenticated(known.caller(), proofs))
                : Optional.empty();
    }

    private Authentication authenticated(Caller caller, Proofs proofs) {
        Permission permission = () -> refusal(caller, proofs);
        return new PreAuthenticatedAuthenticationToken(caller, permission, List.of());
    }

    /** Stores the caller and its {@link Permission} in the request, if this class has authenticated one. */
    static void store(Authentication authentication, HttpServletRequest request) {
        if (authentication.getPrincipal() instanceof Caller caller
                && authentication.getCredentials() instanceof Permission permission) {
            caller.sent(request);
            request.setAttribute(Permission.ATTRIBUTE, permission);
        }
    }

    /** What a caller has shown, and whether that is still valid at some time, whatever the file says. */
    private record Proofs(List<Credential> credentials, Predicate<Instant> isValid) {}

    /** Why a request that lasts must end: its credentials are no longer valid, or the caller has lost a right. */
    private Optional<Problem> refusal(Caller caller, Proofs proofs) {
        Instant now = Instant.now();
        if (!proofs.isValid().test(now)
                || !(file.callers().authenticate(proofs.credentials(), now) instanceof CallerLookup.Known(var known))) {
            return Optional.of(Problem.of(
                    ProblemType.UNAUTHENTICATED, "These credentials are no longer valid.", Map.of()));
        }
        return known.rights().containsAll(caller.rights())
                ? Optional.empty()
                : Optional.of(Problem.of(
                        ProblemType.FORBIDDEN,
                        "The rights of " + caller.name() + " have changed. Send the request again.",
                        Map.of()));
    }

    private Proofs bearing(String secret) {
        var hash = TokenHash.shown(secret);
        var token = decoder.filter(issuer -> isJwt(secret))
                .flatMap(issuer -> verified.verify(hash, Instant.now(), () -> verify(issuer, secret).map(Claims::of)));
        return bearing(hash, token);
    }

    private static boolean isJwt(String secret) {
        return StringUtils.countOccurrencesOf(secret, ".") == 2;
    }

    private static Proofs bearing(TokenHash hash, Optional<Claims> token) {
        List<Credential> proofs = new ArrayList<>(List.of(new Credential.Bearing(hash)));
        token.flatMap(Claims::subject).map(Credential.Jwt::new).ifPresent(proofs::add);
        return new Proofs(proofs, now -> token.map(claims -> claims.isValid(now)).orElse(true));
    }

    private Proofs presenting(List<X509Certificate> chain) {
        if (!certificates.isStillValid(chain, Instant.now())) {
            throw new CallerCertificates.NoLongerValidException();
        }
        return new Proofs(certified(chain.getFirst()), now -> certificates.isStillValid(chain, now));
    }

    private Optional<Jwt> verify(JwtDecoder decoder, String token) {
        try {
            return Optional.of(decoder.decode(token));
        } catch (BadJwtException forged) {
            return Optional.empty();
        } catch (JwtException | JwtDecoderInitializationException noKeys) {
            // The exception's message may contain the token. The message of its cause only says what cannot be reached.
            long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
            if (minuteOfWarning.getAndSet(minute) != minute) {
                LOG.warn("cannot fetch the keys that verify JWTs: {}", String.valueOf(noKeys.getCause()));
            }
            throw new IssuerUnavailableException();
        }
    }

    /** The names in the certificate: its DNS names and its common name. */
    private static List<Credential> certified(X509Certificate certificate) {
        List<Credential> names = new ArrayList<>();
        try {
            var alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
                if (alternative.getFirst().equals(DNS_NAME) && alternative.getLast() instanceof String name) {
                    names.add(new Credential.Certified(name));
                }
            }
            new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> new Credential.Certified(String.valueOf(part.getValue())))
                            .forEach(names::add);
        } catch (CertificateParsingException | InvalidNameException unreadable) {
            throw new BadCredentialsException("unreadable");
        }
        return names;
    }
}

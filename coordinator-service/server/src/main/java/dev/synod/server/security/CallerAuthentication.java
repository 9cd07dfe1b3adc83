package dev.synod.server.security;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.security.VerifiedJwts.Claims;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.SupplierJwtDecoder;
import org.springframework.util.StringUtils;

/** Finds the caller by a bearer token, a JWT, or a client certificate. */
public final class CallerAuthentication {

    private static final Logger LOG = LoggerFactory.getLogger(CallerAuthentication.class);
    private static final int DNS_NAME = 2;
    private static final int LONGEST_REASON = 500;

    private final CallersFile file;
    private final Optional<JwtDecoder> decoder;
    private final CallerCertificates certificates;
    private final VerifiedJwts verified = new VerifiedJwts();
    private final Map<Failure, Long> minutesOfLines = new ConcurrentHashMap<>();
    private final long began = System.nanoTime();

    /** Why a JWT does not count. The log gets one line a minute for each, so that forged JWTs hide no others. */
    private enum Failure {
        ISSUER,
        SIGNATURE,
        CLAIMS,
        SUBJECT
    }

    /** @param decoder verifies JWTs with the keys of their issuer; empty if none is configured */
    CallerAuthentication(CallersFile file, Optional<JwtDecoder> decoder, CallerCertificates certificates) {
        this.file = file;
        this.decoder = decoder.map(
                it -> it instanceof SupplierJwtDecoder lazy ? new IssuerDiscovery(lazy, System::nanoTime) : it);
        this.certificates = certificates;
    }

    /**
     * Finds the caller of a bearer token. It may wait for the keys of a JWT's issuer.
     *
     * @throws AuthenticationException with the reason if there is none
     */
    public Authenticated authenticate(String secret) {
        return authenticate(bearing(secret));
    }

    /** The same for the certificates that a handshake has accepted. Never blocks. */
    public Authenticated authenticate(List<X509Certificate> chain) {
        return authenticate(chain.isEmpty() ? new Proofs(List.of(), now -> true) : presenting(chain));
    }

    private Authenticated authenticate(Proofs proofs) {
        return switch (file.callers().authenticate(proofs.credentials(), Instant.now())) {
            case CallerLookup.Known(var caller) -> authenticated(caller, proofs);
            case CallerLookup.Expired() -> throw new CredentialsExpiredException("expired");
            case CallerLookup.Unknown() -> {
                logUnknownSubject(proofs);
                throw new BadCredentialsException("unknown");
            }
        };
    }

    /** Empty if the token is not valid, or if only an issuer can tell. Never blocks. */
    public Optional<Authenticated> authenticateAtOnce(String secret) {
        return bearingAtOnce(secret, hash -> verified.find(hash, Instant.now())).flatMap(this::knownAtOnce);
    }

    /** Whether a token counted when it was last checked. Never blocks. Its request must still be authenticated. */
    public boolean isKnown(String secret, Instant now) {
        return bearingAtOnce(secret, hash -> verified.findLast(hash, now)).flatMap(this::knownAtOnce).isPresent();
    }

    /** Empty for a JWT that only its issuer can verify. */
    private Optional<Proofs> bearingAtOnce(String secret, Function<TokenHash, Optional<Claims>> remembered) {
        var hash = TokenHash.shown(secret);
        return isJwt(secret, hash)
                ? remembered.apply(hash).map(claims -> bearingJwt(hash, secret, claims))
                : Optional.of(bearingToken(hash));
    }

    private Optional<Authenticated> knownAtOnce(Proofs proofs) {
        return file.callers().authenticate(proofs.credentials(), Instant.now()) instanceof CallerLookup.Known known
                ? Optional.of(authenticated(known.caller(), proofs))
                : Optional.empty();
    }

    private Authenticated authenticated(Caller caller, Proofs proofs) {
        return new Authenticated(caller, () -> refusal(caller, proofs));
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
        return decoder.filter(issuer -> isJwt(secret, hash))
                .flatMap(issuer -> verified.verify(hash, Instant.now(), () -> verify(secret)))
                .map(claims -> bearingJwt(hash, secret, claims))
                .orElseGet(() -> bearingToken(hash));
    }

    /** A token whose hash is in the callers file needs no issuer, whatever its form. */
    private boolean isJwt(String secret, TokenHash hash) {
        return StringUtils.countOccurrencesOf(secret, ".") == 2
                && file.callers().authenticate(bearingToken(hash).credentials(), Instant.now())
                        instanceof CallerLookup.Unknown;
    }

    private static Proofs bearingToken(TokenHash hash) {
        return new Proofs(List.of(new Credential.Bearing(hash)), now -> true);
    }

    private Proofs bearingJwt(TokenHash hash, String secret, Claims claims) {
        List<Credential> proofs = new ArrayList<>(List.of(new Credential.Bearing(hash)));
        claims.subject().map(Credential.Jwt::new).ifPresent(proofs::add);
        return new Proofs(proofs, verified.watch(hash, () -> verify(secret)));
    }

    private Proofs presenting(List<X509Certificate> chain) {
        if (!certificates.isStillValid(chain, Instant.now())) {
            throw new CallerCertificates.NoLongerValidException();
        }
        return new Proofs(certified(chain.getFirst()), now -> certificates.isStillValid(chain, now));
    }

    private Optional<Claims> verify(String token) {
        try {
            return Optional.of(Claims.of(decoder.orElseThrow().decode(token)));
        } catch (JwtValidationException signedButInvalid) {
            var errors = signedButInvalid.getErrors().stream().map(OAuth2Error::getDescription);
            logRefusal(Failure.CLAIMS, errors.collect(Collectors.joining("; ")));
            return Optional.empty();
        } catch (ClassCastException malformed) { // Spring's check of cnf, which runs after that of the signature
            logRefusal(Failure.CLAIMS, "a claim has the wrong type");
            return Optional.empty();
        } catch (BadJwtException forged) { // its message may contain the token
            logRefusal(Failure.SIGNATURE, "its form, type, algorithm, key or signature is wrong. Only RS256 may be"
                    + " allowed: see spring.security.oauth2.resourceserver.jwt.jws-algorithms");
            return Optional.empty();
        } catch (JwtException | JwtDecoderInitializationException noKeys) {
            // The exception's message may contain the token. The message of its cause only says what cannot be reached.
            if (isFirstInThisMinute(Failure.ISSUER)) {
                LOG.warn("cannot fetch the keys that verify JWTs: {}", String.valueOf(noKeys.getCause()));
            }
            throw new IssuerUnavailableException();
        }
    }

    private void logUnknownSubject(Proofs proofs) {
        for (var credential : proofs.credentials()) {
            if (credential instanceof Credential.Jwt(String subject)) {
                logRefusal(Failure.SUBJECT, "the callers file lacks its subject " + subject);
            }
        }
    }

    /** The caller only hears that its credentials are unknown. */
    private void logRefusal(Failure kind, String reason) {
        if (isFirstInThisMinute(kind)) {
            LOG.info("refused a JWT: {}", StringUtils.truncate(reason, LONGEST_REASON).replaceAll("\\p{Cc}", "?"));
        }
    }

    private boolean isFirstInThisMinute(Failure kind) {
        Long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime() - began);
        return !minute.equals(minutesOfLines.put(kind, minute));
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

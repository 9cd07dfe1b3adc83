package dev.synod.server.security;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.security.oauth2.jwt.Jwt;

/** Remembers for a short time which JWTs had a right signature. Checking one takes as long as a whole request. */
final class VerifiedJwts {

    /** An issuer may withdraw a key, so each JWT is checked again after this time. */
    private static final Duration KEPT_FOR = Duration.ofSeconds(30);

    static final int MOST = 4_096;

    /** What counts of a JWT. */
    record Claims(Optional<String> subject, Optional<Instant> expires) {

        static Claims of(Jwt token) {
            return new Claims(Optional.ofNullable(token.getSubject()), Optional.ofNullable(token.getExpiresAt()));
        }
    }

    private record Verified(Claims claims, Instant at) {}

    private final Map<TokenHash, Verified> tokens = new ConcurrentHashMap<>();

    void add(TokenHash hash, Claims claims, Instant now) {
        if (tokens.size() >= MOST) {
            tokens.clear();
        }
        tokens.put(hash, new Verified(claims, now));
    }

    /** Empty unless the JWT with this hash was verified lately. It may have expired since. */
    Optional<Claims> find(TokenHash hash, Instant now) {
        return Optional.ofNullable(tokens.get(hash))
                .filter(token -> !now.isBefore(token.at()) && now.isBefore(token.at().plus(KEPT_FOR)))
                .map(Verified::claims);
    }
}

package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtValidationException;

/** Does the issuer's verdict also count for requests that last, and does the log say why a JWT was refused? */
@Isolated("it reads the log")
class CallerAuthenticationTest {

    private static final String DOTTED = "a.static.token";
    private static final String EXPIRED = "an.old.token";

    private final AtomicBoolean isWithdrawn = new AtomicBoolean();
    private final AtomicInteger checks = new AtomicInteger();
    private final Logger logger = (Logger) LoggerFactory.getLogger(CallerAuthentication.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final CallersFile file;
    private final CallerAuthentication authentication;

    CallerAuthenticationTest(@TempDir Path directory) throws IOException {
        var callers = """
                callers:
                  - {name: shop, subject: shop, rights: ['*:read:*']}
                  - {name: web, token: '%s', rights: ['*:read:*']}
                  - {name: old, token: '%s', expires: '2020-01-01T00:00:00Z', rights: ['*:read:*']}
                """.formatted(TokenHash.shown(DOTTED), TokenHash.shown(EXPIRED));
        file = CallersFile.open(Files.writeString(directory.resolve("callers.yaml"), callers));
        authentication =
                new CallerAuthentication(file, Optional.of(this::decode), new CallerCertificates(Optional.empty()));
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        log.start();
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(null);
        file.close();
    }

    /** A token's last part is its subject. Most have just expired, but the allowed clock skew is not over. */
    private Jwt decode(String token) {
        checks.incrementAndGet();
        if (isWithdrawn.get()) {
            throw new BadJwtException("cannot verify " + token);
        }
        if (token.startsWith("elsewhere.")) {
            var error = new OAuth2Error("invalid_token", "The aud claim is not valid", null);
            throw new JwtValidationException("not valid", List.of(error));
        }
        return Jwt.withTokenValue(token)
                .header("alg", "RS256")
                .subject(token.substring(token.lastIndexOf('.') + 1))
                .expiresAt(Instant.now().plusSeconds(token.startsWith("lasting.") ? 3_600 : -1))
                .build();
    }

    private Authenticated authenticate(String token) {
        return authentication.authenticate(token);
    }

    @Test
    void aRequestLastsAsLongAsANewOneWouldBeAllowed() {
        var permission = authenticate("a.b.shop").permission();

        Await.until("another check", () -> {
            assertThat(permission.refusal()).isEmpty();
            return checks.get() > 1;
        });
        isWithdrawn.set(true);

        Await.until("a refusal", () -> permission.refusal().isPresent());
    }

    /** Without a place, a request is refused before its JWT can be verified again. */
    @Test
    void aJwtKeepsItsRightToReservedPlacesWhenItsNextCheckIsDue() {
        var token = "lasting.b.shop";
        assertThat(authentication.isKnown(token, Instant.now())).as("before it is verified").isFalse();
        authenticate(token);

        assertThat(authentication.isKnown(token, Instant.now().plusSeconds(31))).isTrue();
        assertThat(authentication.isKnown(token, Instant.now().plusSeconds(901))).isFalse();
        assertThat(authentication.isKnown(DOTTED, Instant.now())).isTrue();
    }

    @Test
    void theLogHasEachKindOfRefusalOnceButNoToken() {
        for (int round = 0; round < 3; round++) {
            isWithdrawn.set(false);
            isRefused("elsewhere.secret.shop");
            isRefused("a.secret.web\nforged line");
            isWithdrawn.set(true);
            isRefused("a.secret.shop");
        }

        assertThat(log.list).extracting(ILoggingEvent::getFormattedMessage).containsExactly(
                "refused a JWT: The aud claim is not valid",
                "refused a JWT: the callers file lacks its subject web?forged line",
                "refused a JWT: its form, type, algorithm, key or signature is wrong. Only RS256 may be allowed: see"
                        + " spring.security.oauth2.resourceserver.jwt.jws-algorithms");
    }

    @Test
    void aListedTokenWithTwoDotsIsNotTakenForAJwt() {
        isWithdrawn.set(true);

        assertThat(authenticate(DOTTED).caller())
                .isInstanceOfSatisfying(Caller.class, caller -> assertThat(caller.name()).isEqualTo("web"));
        assertThat(authentication.authenticateAtOnce(DOTTED)).isPresent();
        assertThatThrownBy(() -> authenticate(EXPIRED)).isInstanceOf(CredentialsExpiredException.class);
        assertThat(checks).hasValue(0);
        assertThat(log.list).isEmpty();
    }

    @Test
    void theLogHasOnlyTheBeginningOfALongSubject() {
        isRefused("a.b." + "x".repeat(5_000));

        assertThat(log.list).singleElement().satisfies(line ->
                assertThat(line.getFormattedMessage()).hasSizeLessThan(600).contains("subject xxx"));
    }

    private void isRefused(String token) {
        assertThatThrownBy(() -> authenticate(token)).isInstanceOf(BadCredentialsException.class);
    }
}

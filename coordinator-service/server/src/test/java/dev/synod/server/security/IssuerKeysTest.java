package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** With Spring Security's decoder, whose use of a cache is not specified. */
@Timeout(60)
class IssuerKeysTest {

    private final AtomicLong seconds = new AtomicLong();
    private final AtomicInteger fetches = new AtomicInteger();
    private final CompletableFuture<ECKey> never = new CompletableFuture<>();
    private final ECKey first = new ECKeyGenerator(Curve.P_256).keyID("first").generate();
    private final ECKey second = new ECKeyGenerator(Curve.P_256).keyID("second").generate();
    private volatile CompletableFuture<ECKey> published = CompletableFuture.completedFuture(first);
    private final HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final NimbusJwtDecoder decoder;

    IssuerKeysTest() throws IOException, JOSEException {
        var address = "http://localhost:" + issuer.getAddress().getPort();
        issuer.createContext("/", exchange -> {
            fetches.incrementAndGet();
            try (exchange) {
                byte[] keys = new JWKSet(published.join()).toString().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, keys.length);
                exchange.getResponseBody().write(keys);
            }
        });
        issuer.start();
        // The first fetch of a JVM loads many classes, so it has no time limit here.
        NimbusJwtDecoder.withJwkSetUri(address).discoverJwsAlgorithms().build();
        fetches.set(0);
        decoder = NimbusJwtDecoder.withJwkSetUri(address)
                .jwsAlgorithm(SignatureAlgorithm.ES256)
                .cache(new IssuerKeys(() -> TimeUnit.SECONDS.toNanos(seconds.get())))
                .build();
    }

    @AfterEach
    void stop() {
        never.complete(first);
        issuer.stop(0);
    }

    @Test
    void aWithdrawnKeyCountsForHalfAMinute() throws JOSEException {
        assertThat(statusAt(0, first)).isEqualTo(200);
        published = CompletableFuture.completedFuture(second);

        assertThat(statusAt(29, first)).isEqualTo(200);
        assertThat(statusAt(30, first)).isEqualTo(401);
    }

    @Test
    void unknownKeysCauseOneFetchASecond() throws JOSEException {
        for (int forged = 0; forged < 20; forged++) {
            assertThat(statusAt(0, second)).isEqualTo(401);
        }
        published = CompletableFuture.completedFuture(second);

        assertThat(statusAt(1, second)).isEqualTo(200);
        assertThat(fetches).hasValue(2);
    }

    @Test
    void whileTheIssuerHangsItsKeysCountForFiveMinutes() throws JOSEException {
        assertThat(statusAt(0, first)).isEqualTo(200);
        published = never;

        assertThat(statusAt(40, second)).isEqualTo(503);
        assertThat(statusAt(299, first)).isEqualTo(200);
        assertThat(statusAt(300, first)).isEqualTo(503);
    }

    private int statusAt(long time, ECKey key) throws JOSEException {
        seconds.set(time);
        var header = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build();
        var token = new SignedJWT(header, new JWTClaimsSet.Builder().subject("shop").build());
        token.sign(new ECDSASigner(key));
        try {
            decoder.decode(token.serialize());
            return 200;
        } catch (JwtException refused) {
            return refused instanceof BadJwtException ? 401 : 503;
        }
    }
}

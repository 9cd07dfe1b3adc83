package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.SupplierJwtDecoder;

/** With the kind of decoder that Spring Boot creates if only {@code issuer-uri} is set. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IssuerDiscoveryTest {

    private final AtomicInteger attempts = new AtomicInteger();
    private final CompletableFuture<JwtDecoder> answer = new CompletableFuture<>();
    private final JwtDecoder discovered = NimbusJwtDecoder.withJwkSetUri("http://localhost:1").build();
    private final SupplierJwtDecoder lazy = new SupplierJwtDecoder(() -> {
        attempts.incrementAndGet();
        return answer.join();
    });

    @AfterEach
    void stop() {
        answer.complete(discovered);
    }

    @Test
    void allJwtsShareOneDeadlineWhileDiscoveryHangs(@TempDir Path directory) throws IOException {
        var callers = "callers: [{name: shop, subject: shop, rights: ['*:read:*']}]";
        try (var file = CallersFile.open(Files.writeString(directory.resolve("callers.yaml"), callers))) {
            var door = new CallerAuthentication(file, Optional.of(lazy), new CallerCertificates(Optional.empty()));

            for (int forged = 0; forged < 100; forged++) {
                var token = "a.b." + forged;
                assertThatThrownBy(() -> door.authenticate(token)).isInstanceOf(IssuerUnavailableException.class);
            }
        }
        assertThat(attempts).hasValue(1);
    }

    @Test
    void aFailedDiscoveryIsRepeatedAfterASecond() {
        var nanos = new AtomicLong();
        var decoder = new IssuerDiscovery(lazy, nanos::get);
        answer.completeExceptionally(new IOException("refused"));
        assertThatThrownBy(() -> decoder.decode("a.b.c")).hasRootCauseMessage("refused");

        answer.obtrudeValue(discovered);
        assertThatThrownBy(() -> decoder.decode("a.b.c")).hasRootCauseMessage("refused");
        nanos.set(Duration.ofSeconds(1).toNanos());

        assertThatThrownBy(() -> decoder.decode("a.b.c")).isInstanceOf(BadJwtException.class);
        assertThat(attempts).hasValue(2);
    }
}

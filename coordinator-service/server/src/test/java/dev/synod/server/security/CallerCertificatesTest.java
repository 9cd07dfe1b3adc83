package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.tls.Authority;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallerCertificatesTest {

    @Test
    void aCertificateEndsAtItsTimeAlthoughAHandshakeHasAcceptedIt() {
        var end = Instant.parse("2030-01-01T00:00:00Z");
        var chain = List.of(new Authority("callers").until(end, "shop.example").getCertificate());
        var certificates = new CallerCertificates();

        assertThat(certificates.isStillValid(chain, end.minusSeconds(1))).isTrue();
        assertThat(certificates.isStillValid(chain, end)).isFalse();
    }

    @Test
    void alsoWhenAnIntermediateAuthorityExpires() {
        var end = Instant.parse("2030-01-01T00:00:00Z");
        var authority = new Authority("callers");
        var chain = List.of(
                authority.until(end.plusSeconds(60), "shop.example").getCertificate(),
                authority.until(end, "intermediate").getCertificate());

        assertThat(new CallerCertificates().isStillValid(chain, end)).isFalse();
    }
}

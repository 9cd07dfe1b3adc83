package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.tls.Authority;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallerCertificatesTest {

    @Test
    void aCertificateEndsAtItsTimeAlthoughAHandshakeHasAcceptedIt() {
        var end = Instant.parse("2030-01-01T00:00:00Z");
        var chain = List.of(new Authority("callers").until(end, "shop.example").getCertificate());
        var certificates = new CallerCertificates(Optional.empty());

        assertThat(certificates.isStillValid(chain, end.minusSeconds(1))).isTrue();
        assertThat(certificates.isStillValid(chain, end)).isFalse();
    }

    @Test
    void alsoWhenAnIntermediateAuthorityThatItNeedsExpires() {
        var now = Instant.now();
        var root = new Authority("root");
        var intermediate = new Authority("intermediate");
        var own = intermediate.certificate("shop.example");
        var certificates = new CallerCertificates(Optional.of(Authority.credentials(own, root).roots()));

        var valid = intermediate.signedBy(root, now.plusSeconds(3_600)).getCertificate();
        var expired = intermediate.signedBy(root, now.minusSeconds(3_600)).getCertificate();

        assertThat(certificates.isStillValid(List.of(own.getCertificate(), valid), now)).isTrue();
        assertThat(certificates.isStillValid(List.of(own.getCertificate(), expired), now)).isFalse();
    }
}

package dev.synod.server.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.CapturedLog;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The check of open connections, for a certificate from an intermediate authority. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
class CertificateChainTest {

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Authority root = new Authority("root");
    private final Certificates certificates = new Certificates(Authority.credentials(root.certificate("one"), root));

    @Test
    void acceptsAValidChainAtBothEnds() {
        var chain = withAuthorityUntil(now.plus(1, ChronoUnit.HOURS));

        assertThat(certificates.refusalOfCaller(chain)).isEmpty();
        assertThat(certificates.refusalOfCalled(chain)).isEmpty();
    }

    @Test
    void saysWhenTheAuthorityExpired() {
        var end = now.minus(1, ChronoUnit.HOURS);

        assertThat(certificates.refusalOfCalled(withAuthorityUntil(end)).orElseThrow())
                .contains("for two whose authority's certificate expired at " + end);
    }

    @Test
    void saysWhenTheAuthorityBecomesValid() {
        assertThat(certificates.refusalOfCaller(withAuthorityUntil(now.plus(3, ChronoUnit.DAYS))).orElseThrow())
                .contains("whose authority's certificate is valid from " + now.plus(1, ChronoUnit.DAYS));
    }

    private X509Certificate[] withAuthorityUntil(Instant end) {
        var intermediate = new Authority("intermediate");
        return new X509Certificate[] {
            intermediate.certificate("two").getCertificate(), intermediate.signedBy(root, end).getCertificate()
        };
    }
}

package dev.synod.server.security;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.security.core.AuthenticationException;

/**
 * Checks a caller's certificate again for each request. TLS checks it only in a full handshake. But a connection can
 * stay open for ever, and a new one can resume the session of an earlier one.
 */
final class CallerCertificates {

    /** Empty while the authorities are still those of all handshakes. */
    private volatile Optional<X509TrustManager> renewed = Optional.empty();

    /** A certificate has expired, or its authority is no longer trusted. */
    static final class NoLongerValidException extends AuthenticationException {

        private static final long serialVersionUID = 1L;

        NoLongerValidException() {
            super("the certificate is no longer valid");
        }
    }

    /** From now on, only the authorities of this bundle are trusted. */
    void renew(SslBundle bundle) {
        renewed = Stream.of(bundle.getManagers().getTrustManagers())
                .filter(X509TrustManager.class::isInstance)
                .map(X509TrustManager.class::cast)
                .findFirst();
    }

    /** @param chain what a handshake has accepted, the caller's own certificate first */
    boolean isStillValid(List<X509Certificate> chain, Instant now) {
        return now.isBefore(end(chain))
                && renewed.map(authorities -> isTrusted(chain, authorities)).orElse(true);
    }

    /** A client may also send its root's certificate, or an old copy of it. Handshakes ignore that one's time. */
    private static Instant end(List<X509Certificate> chain) {
        var authorities = chain.stream()
                .skip(1)
                .filter(each -> !each.getSubjectX500Principal().equals(each.getIssuerX500Principal()));
        return Stream.concat(Stream.of(chain.getFirst()), authorities)
                .map(each -> each.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static boolean isTrusted(List<X509Certificate> chain, X509TrustManager authorities) {
        try {
            authorities.checkClientTrusted(
                    chain.toArray(X509Certificate[]::new), chain.getFirst().getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException untrusted) {
            return false;
        }
    }
}

package dev.synod.server.security;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.security.core.AuthenticationException;

/**
 * Checks a caller's certificate again for each request. TLS checks it only in a full handshake. But a connection can
 * stay open for ever, and a new one can resume the session of an earlier one.
 */
public final class CallerCertificates {

    private volatile Optional<X509TrustManager> authorities;

    /** Whether a handshake may have trusted other authorities. */
    private volatile boolean isRenewed;

    /** @param authorities those that handshakes trust; empty if the server asks for no certificates */
    CallerCertificates(Optional<X509TrustManager> authorities) {
        this.authorities = authorities;
    }

    /** A certificate has expired, or its authority is no longer trusted. */
    public static final class NoLongerValidException extends AuthenticationException {

        private static final long serialVersionUID = 1L;

        NoLongerValidException() {
            super("the certificate is no longer valid");
        }
    }

    /** From now on, only the authorities of this bundle are trusted. */
    void renew(SslBundle bundle) {
        authorities = Optional.of(TrustedAuthorities.of(bundle));
        isRenewed = true;
    }

    /** @param chain what a handshake has accepted, the caller's own certificate first */
    boolean isStillValid(List<X509Certificate> chain, Instant now) {
        // The chain may not need an authority that has expired. Only a full check tells, but that takes time.
        boolean isInDoubt = isRenewed || chain.stream().anyMatch(each -> hasExpired(each, now));
        return !hasExpired(chain.getFirst(), now)
                && (!isInDoubt || authorities.filter(trusted -> isTrusted(chain, trusted)).isPresent());
    }

    private static boolean hasExpired(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotAfter().toInstant());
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

package dev.synod.server.security;

import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.boot.ssl.SslBundle;

/** Finds what checks certificates against the authorities of a bundle. */
public final class TrustedAuthorities {

    private TrustedAuthorities() {}

    /** Without a truststore in the bundle, these are Java's public authorities. */
    public static X509ExtendedTrustManager of(SslBundle bundle) {
        return Stream.of(bundle.getManagers().getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow();
    }
}

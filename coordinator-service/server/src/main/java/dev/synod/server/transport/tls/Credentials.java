package dev.synod.server.transport.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A node's own certificate and the authorities that it trusts.
 *
 * @param chain the node's own certificate first
 */
public record Credentials(PrivateKey key, List<X509Certificate> chain, X509ExtendedTrustManager roots) {

    public Credentials {
        chain = List.copyOf(chain);
    }

    /** When all certificates of the chain have become valid. */
    Instant start() {
        return chain.stream().map(each -> each.getNotBefore().toInstant()).max(Instant::compareTo).orElseThrow();
    }

    /** When the node's own certificate expires. */
    Instant expiry() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** When the first certificate of the chain expires. */
    Instant expiryOfChain() {
        return chain.stream().map(each -> each.getNotAfter().toInstant()).min(Instant::compareTo).orElseThrow();
    }

    /** Does not include the key. */
    @Override
    public String toString() {
        return "credentials of " + CertificateHosts.of(chain.getFirst());
    }
}

package dev.synod.server.transport.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.net.InetAddress;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Signs certificates for tests. */
public final class Authority {

    private static final Duration DAY = Duration.ofDays(1);

    private final X509Bundle root;

    public Authority(String name) {
        root = built(() -> new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .setIsCertificateAuthority(true)
                .notBefore(Instant.now().minus(DAY.multipliedBy(10)))
                .notAfter(Instant.now().plus(DAY))
                .buildSelfSigned());
    }

    /** For these hosts, from yesterday to tomorrow. */
    public X509Bundle certificate(String... hosts) {
        return until(Instant.now().plus(DAY), hosts);
    }

    /** For these hosts, for two days to that moment. */
    public X509Bundle until(Instant end, String... hosts) {
        return issued(new CertificateBuilder(), end, hosts);
    }

    /** With it, a node can call others, but not be called. */
    public X509Bundle forClientsOnly(String host) {
        return issued(new CertificateBuilder().addExtendedKeyUsageClientAuth(), Instant.now().plus(DAY), host);
    }

    private X509Bundle issued(CertificateBuilder certificate, Instant end, String... hosts) {
        certificate.ecp256()
                .subject("CN=node")
                .notBefore(end.minus(DAY.multipliedBy(2)))
                .notAfter(end);
        for (var host : hosts) {
            try {
                certificate.addSanIpAddress(InetAddress.ofLiteral(host));
            } catch (IllegalArgumentException aName) {
                certificate.addSanDnsName(host);
            }
        }
        return built(() -> certificate.buildIssuedBy(root));
    }

    /** Returns a certificate for this authority's own key, which another one signs for two days to that moment. */
    public X509Bundle signedBy(Authority other, Instant end) {
        return built(() -> new CertificateBuilder()
                .ecp256()
                .subject(root.getCertificate().getSubjectX500Principal())
                .publicKey(root.getKeyPair().getPublic())
                .setIsCertificateAuthority(true)
                .notBefore(end.minus(DAY.multipliedBy(2)))
                .notAfter(end)
                .buildIssuedBy(other.root));
    }

    /** The certificates of these, as a file. */
    public static String pem(Authority... authorities) {
        return Stream.of(authorities).map(each -> each.root.getCertificatePEM()).collect(Collectors.joining("\n"));
    }

    /** What a node holds with its own certificate, and those whom it trusts. */
    public static Credentials credentials(X509Bundle own, Authority... trusted) {
        return new Credentials(
                own.getKeyPair().getPrivate(), Arrays.asList(own.getCertificatePath()), built(() -> roots(trusted)));
    }

    private static X509ExtendedTrustManager roots(Authority... trusted) throws Exception {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (int one = 0; one < trusted.length; one++) {
            store.setCertificateEntry("root-" + one, trusted[one].root.getCertificate());
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private interface Building<T> {

        T build() throws Exception;
    }

    private static <T> T built(Building<T> building) {
        try {
            return building.build();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}

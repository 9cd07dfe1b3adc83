package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import java.security.KeyStore;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

class PeerCertificatesTest {

    @Test
    void aTruststoreWithoutAuthoritiesIsRefused() throws Exception {
        var own = new CertificateBuilder().subject("CN=node").setIsCertificateAuthority(true).buildSelfSigned();
        var empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        var stores = SslStoreBundle.of(own.toKeyStore("secret".toCharArray()), "secret", empty);
        var bundles = new DefaultSslBundleRegistry("peer", SslBundle.of(stores));
        var peer = new SynodServerProperties.Peer(null, null, null, "peer", "synod-observer");

        assertThatThrownBy(() -> PeerCertificates.of(peer, bundles)).hasMessageContaining("keytool -importcert");
    }
}

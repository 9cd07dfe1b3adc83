package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.KeyStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.mock.env.MockEnvironment;

/** Who may sign the certificates of callers? */
class ApiAddressTest {

    private final MockEnvironment settings = new MockEnvironment().withProperty("server.ssl.bundle", "api");

    @ParameterizedTest
    @ValueSource(strings = {"want", "NEED"})
    void notEveryAuthorityThatJavaTrusts(String clientAuth) {
        settings.setProperty("server.ssl.client-auth", clientAuth);

        assertThatThrownBy(() -> check(null))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContaining("spring.ssl.bundle.pem.api.truststore.certificate");
        assertThatCode(() -> check(KeyStore.getInstance("PKCS12"))).doesNotThrowAnyException();
    }

    @Test
    void anApiThatAsksForNoCertificatesNeedsNoTruststore() {
        assertThatCode(() -> check(null)).doesNotThrowAnyException();
        settings.setProperty("server.ssl.client-auth", "none");
        assertThatCode(() -> check(null)).doesNotThrowAnyException();
        settings.withProperty("server.ssl.client-auth", "need").setProperty("server.ssl.enabled", "false");
        assertThatCode(() -> check(null)).doesNotThrowAnyException();
    }

    private void check(@Nullable KeyStore trusted) {
        var bundle = SslBundle.of(SslStoreBundle.of(null, null, trusted));
        ApiAddress.refuseAnyAuthority(settings, new DefaultSslBundleRegistry("api", bundle));
    }
}

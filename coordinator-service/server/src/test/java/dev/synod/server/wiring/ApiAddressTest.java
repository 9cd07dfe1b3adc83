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
                .hasMessageContaining("Give the bundle api");
        assertThatCode(() -> check(KeyStore.getInstance("PKCS12"))).doesNotThrowAnyException();
    }

    /** The caller chooses the name. */
    @Test
    void norForOneNameOfTheServer() {
        settings.withProperty("server.ssl.client-auth", "want")
                .withProperty("server.ssl.server-name-bundles[0].server-name", "other.example")
                .setProperty("server.ssl.server-name-bundles[0].bundle", "other");

        assertThatThrownBy(() -> check(KeyStore.getInstance("PKCS12"))).hasMessageContaining("Give the bundle other");
    }

    @Test
    void norOnThePortOfProbesAndMetrics() {
        settings.withProperty("management.server.ssl.bundle", "other")
                .setProperty("management.server.ssl.client-auth", "need");

        assertThatThrownBy(() -> check(KeyStore.getInstance("PKCS12")))
                .hasMessageStartingWith("management.server.ssl.client-auth is set")
                .hasMessageContaining("Give the bundle other");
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
        var bundles = new DefaultSslBundleRegistry("api", SslBundle.of(SslStoreBundle.of(null, null, trusted)));
        bundles.registerBundle("other", SslBundle.of(SslStoreBundle.NONE));
        ApiAddress.refuseAnyAuthority(settings, bundles);
    }
}

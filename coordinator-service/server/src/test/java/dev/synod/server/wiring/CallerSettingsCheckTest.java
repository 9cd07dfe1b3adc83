package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

final class CallerSettingsCheckTest {

    private static final String JWT = "spring.security.oauth2.resourceserver.jwt";
    private static final String KEY = "--" + JWT + ".public-key-location=";
    private static final String AUDIENCE = "--" + JWT + ".audiences=synod";
    private static final String TOKEN = "--synod.security.issuer.token-file=token";

    private static void readWithCallers(String... settings) {
        var environment = new StandardEnvironment();
        var sources = environment.getPropertySources();
        sources.addFirst(new SimpleCommandLinePropertySource("callers", new String[] {"--synod.security.callers=c"}));
        sources.addFirst(new SimpleCommandLinePropertySource(settings));
        SettingsReader.read(environment, "pod");
    }

    @Test
    void aPrefixMustNotMoveTheApiAwayFromItsAuthentication() {
        assertThatThrownBy(() -> readWithCallers("--spring.mvc.servlet.path=/a"))
                .hasMessageStartingWith("spring.mvc.servlet.path would have no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"issuer-uri", "jwk-set-uri"})
    void aKeyFileIsNotIgnored(String address) {
        assertThatThrownBy(() -> readWithCallers(KEY + "file:k.pem", "--" + JWT + "." + address + "=https://a.example"))
                .hasMessage(JWT + " has both public-key-location and " + address
                        + ", so the key's file would be ignored. Remove one of them");
    }

    @Test
    void aKeyFileNeedsItsScheme() {
        assertThatThrownBy(() -> readWithCallers(KEY + "/keys/k.pem"))
                .hasMessage(JWT + ".public-key-location is /keys/k.pem. Write file:/keys/k.pem");
        assertThatCode(() -> readWithCallers(KEY + "file:/keys/k.pem", AUDIENCE))
                .doesNotThrowAnyException();
        assertThatCode(() -> readWithCallers(KEY + "base64:LS0t", AUDIENCE)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"issuer-uri=https://a.example", "jwk-set-uri=https://a.example", "public-key-location=a:b"})
    void jwtsNeedAnAudience(String keys) {
        var setting = "--" + JWT + "." + keys;

        assertThatThrownBy(() -> readWithCallers(setting)).hasMessageStartingWith(JWT + ".audiences is not set");
        assertThatThrownBy(() -> readWithCallers(setting, "--" + JWT + ".audiences="))
                .hasMessageStartingWith(JWT + ".audiences is not set");
        assertThatCode(() -> readWithCallers(setting, "--" + JWT + ".audiences[0]=synod")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"issuer-uri=https://a.example", "jwk-set-uri=http://a.example"})
    void theNodesTokenGoesOnlyToAnEncryptedAddressInTheSettings(String keys) {
        assertThatThrownBy(() -> readWithCallers("--" + JWT + "." + keys, AUDIENCE, TOKEN))
                .hasMessageContainingAll("token-file is set", "jwk-set-uri is no https address");
    }

    @Test
    void anAuthorityIsNotIgnored() {
        assertThatThrownBy(() -> readWithCallers("--synod.security.issuer.authority=ca.crt"))
                .hasMessageContaining("no keys are fetched by https");
    }
}

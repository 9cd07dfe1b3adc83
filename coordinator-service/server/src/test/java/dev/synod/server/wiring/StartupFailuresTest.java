package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.mock.env.MockEnvironment;

/** Why an instance cannot start, in one sentence that names the setting. */
class StartupFailuresTest {

    private static final String SETTING = "spring.ssl.bundle.pem.api.keystore.certificate";

    @TempDir
    private Path directory;

    @Test
    void aWrongPathOfACertificateNamesItsSetting() {
        var missing = directory.resolve("tls.crt").toString();
        var failure = new IllegalStateException("Unable to start web server", reading(missing));

        for (var written : new String[] {missing, "file:" + missing}) {
            assertThat(failures(SETTING, written).of(failure)).hasValueSatisfying(refusal -> {
                assertThat(refusal.sentence()).startsWith(SETTING + " is " + missing).contains("Correct the path");
                assertThat(refusal.exit()).isEqualTo(ExitStatus.WRONG_SETTING);
            });
        }
    }

    @Test
    void aFileThatNoSettingNamesIsUnexpected() {
        var failure = reading(directory.resolve("tls.crt").toString());

        assertThat(failures(SETTING, "${nothing}").of(failure)).isEmpty();
        assertThat(failures(SETTING, directory.resolve("other.crt").toString()).of(failure)).isEmpty();
    }

    @Test
    void aMisspeltBundleIsAWrongSetting() {
        var failure = catchThrowable(() -> new DefaultSslBundleRegistry().getBundle("apu"));

        assertThat(failures("server.ssl.bundle", "apu").of(failure)).hasValueSatisfying(
                refusal -> assertThat(refusal.sentence()).contains("'apu'", "spring.ssl.bundle"));
    }

    @ParameterizedTest
    @CsvSource({
        "spring.config.import, own.conf",
        "spring.config.import, own[.conf]",
        "spring.config.import, configtre:secrets",
        "spring.config.location, settings"
    })
    void aFileOfSettingsWithAnUnknownExtensionIsAWrongSetting(String setting, String location) {
        var failure = importing(setting, location);

        assertThat(failures(setting, location).of(failure)).hasValueSatisfying(refusal -> {
            assertThat(refusal.sentence()).contains("spring.config", "'" + location + "'", ".yaml", "end in /");
            assertThat(refusal.exit()).isEqualTo(ExitStatus.WRONG_SETTING);
        });
    }

    @Test
    void theAddressOfAServerWithSettingsIsNotQuotedSinceItMayHaveAPassword() {
        var failure = importing("spring.config.import", "vault://user:secret@host");

        assertThat(new StartupFailures(new StandardEnvironment()).of(failure)).hasValueSatisfying(
                refusal -> assertThat(refusal.sentence()).contains("'vault://...'").doesNotContain("secret"));
    }

    @Test
    void anotherIllegalStateIsUnexpected() {
        assertThat(failures(SETTING, "").of(new IllegalStateException())).isEmpty();
        assertThat(failures(SETTING, "").of(new IllegalStateException("Unable to load config data from 'a.yaml'")))
                .isEmpty();
    }

    /** As Spring fails when it looks for files of settings. */
    private static Throwable importing(String setting, String location) {
        var environment = new MockEnvironment().withProperty(setting, location);
        return catchThrowable(() -> ConfigDataEnvironmentPostProcessor.applyTo(environment));
    }

    /** As Spring fails when it opens a bundle. */
    private static Throwable reading(String certificate) {
        var keys = PemSslStoreDetails.forCertificate(certificate).withPrivateKey(certificate);
        return catchThrowable(() -> new PemSslStoreBundle(keys, null).getKeyStore());
    }

    private static StartupFailures failures(String setting, String value) {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of(setting, value)));
        return new StartupFailures(environment);
    }
}

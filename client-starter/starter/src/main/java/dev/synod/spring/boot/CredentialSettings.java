package dev.synod.spring.boot;

import dev.synod.api.BearerToken;
import dev.synod.client.rest.ClientCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;

/** Reads the credentials from the settings: the token and the SSL bundle. */
final class CredentialSettings {

    private static final Logger LOG = LoggerFactory.getLogger(CredentialSettings.class);
    private static final String REMEDY = " the token that an operator created for this application with `synod token`,"
            + " or remove the setting.";

    private CredentialSettings() {}

    /** @param bundles called only if the settings name a bundle */
    static ClientCredentials of(SynodProperties settings, Supplier<SslBundles> bundles) {
        return new ClientCredentials(token(settings), context(settings.sslBundle(), bundles));
    }

    private static Supplier<Optional<BearerToken>> token(SynodProperties settings) {
        var file = settings.tokenFile();
        if (file != null) {
            return ofFile(file);
        }
        try {
            var token = Optional.ofNullable(settings.token()).map(BearerToken::parse);
            return () -> token;
        } catch (IllegalArgumentException wrong) {
            throw new InvalidSettingException("synod.client.token " + wrong.getMessage(), "Set it to" + REMEDY);
        }
    }

    private static Supplier<Optional<BearerToken>> ofFile(Path file) {
        var last = new AtomicReference<>(first(file));
        var isGood = new AtomicBoolean(true);
        return () -> {
            try {
                last.set(BearerToken.read(file));
                isGood.set(true);
            } catch (IOException | IllegalArgumentException wrong) {
                if (isGood.compareAndSet(true, false)) {
                    LOG.warn("{} {}; using the last token until the file holds a valid one again", file,
                            wrong instanceof IOException ? "cannot be read" : wrong.getMessage());
                }
            }
            return Optional.of(last.get());
        };
    }

    private static BearerToken first(Path file) {
        var setting = "synod.client.token-file ";
        try {
            return BearerToken.read(file);
        } catch (IOException unreadable) {
            // Does not quote the setting: it may be the token itself, put there by mistake.
            throw new InvalidSettingException(
                    setting + (Files.exists(file) ? "is " + file + ", which cannot be read"
                            : "names a file that does not exist"),
                    "Set it to a file that contains" + REMEDY);
        } catch (IllegalArgumentException wrong) {
            throw new InvalidSettingException(
                    setting + "is " + file + ", which " + wrong.getMessage(), "Write into the file" + REMEDY);
        }
    }

    private static Supplier<Optional<SSLContext>> context(@Nullable String name, Supplier<SslBundles> bundles) {
        if (name == null) {
            return Optional::empty;
        }
        try {
            var bundle = bundles.get().getBundle(name);
            if (bundle.getOptions().isSpecified()) {
                LOG.warn("Synod's client ignores the options of the SSL bundle {}. Limit protocols and ciphers at the"
                        + " coordinator, or with jdk.tls.client.protocols and jdk.tls.client.cipherSuites", name);
            }
            var context = new AtomicReference<>(bundle.createSslContext());
            bundles.get().addBundleUpdateHandler(name, changed -> context.set(changed.createSslContext()));
            return () -> Optional.of(context.get());
        } catch (NoSuchSslBundleException unknown) {
            throw new InvalidSettingException(
                    "synod.client.ssl-bundle is " + name + ", but there is no SSL bundle of that name",
                    "Set spring.ssl.bundle.pem." + name + ".truststore.certificate, or name an existing bundle.");
        }
    }
}

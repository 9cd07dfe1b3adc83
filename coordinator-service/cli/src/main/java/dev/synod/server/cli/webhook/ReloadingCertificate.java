package dev.synod.server.cli.webhook;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/** Reads the certificate again when it changes: {@code tls.crt} and {@code tls.key}, as in a Kubernetes secret. */
final class ReloadingCertificate extends KeyStore.Builder {

    private final Path directory;
    private final Consumer<String> log;
    private final InstantSource clock;
    private Optional<Parsed> last = Optional.empty();
    private Optional<Parsed> checked = Optional.empty();
    private String problem = "";

    private record Pem(PemContent certificate, PemContent key) {}

    private record Parsed(Pem files, KeyStore store, Instant start, Instant expiry) {

        boolean isValid(Instant now) {
            return !start.isAfter(now) && !expiry.isBefore(now);
        }
    }

    ReloadingCertificate(Path directory, Consumer<String> log, InstantSource clock) {
        this.directory = directory;
        this.log = log;
        this.clock = clock;
    }

    /**
     * The context reads the certificate for each handshake. There are few, since the API server keeps its connections.
     */
    SSLContext context() throws GeneralSecurityException {
        getKeyStore(); // fails at the start, not at the first handshake
        var keys = KeyManagerFactory.getInstance("NewSunX509"); // the one that calls the builder each time
        keys.init(new KeyStoreBuilderParameters(this));
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    @Override
    public synchronized KeyStore getKeyStore() throws KeyStoreException {
        try {
            var files = new Pem(
                    PemContent.load(directory.resolve("tls.crt")), PemContent.load(directory.resolve("tls.key")));
            if (checked.filter(known -> known.files().equals(files)).isEmpty()) {
                checked = Optional.of(parse(files));
            }
            checkDates(checked.orElseThrow());
            last = checked;
            problem = "";
        } catch (IOException | GeneralSecurityException | RuntimeException unusable) {
            var sentence = "no usable certificate in " + directory + " (" + unusable.getMessage()
                    + "). Put tls.crt and tls.key there, in PEM form";
            if (last.isEmpty()) {
                throw new KeyStoreException(sentence, unusable);
            }
            if (!sentence.equals(problem)) {
                problem = sentence;
                log.accept(sentence + ". Until then, the old ones stay in use");
            }
        }
        return last.orElseThrow().store();
    }

    /** A certificate that is not valid yet is better than none: its issuer's clock may be a little ahead. */
    private void checkDates(Parsed newest) throws CertificateException {
        var now = clock.instant();
        if (newest.expiry().isBefore(now)) {
            throw new CertificateException("tls.crt expired at " + newest.expiry());
        }
        if (newest.start().isAfter(now) && last.filter(old -> old.isValid(now)).isPresent()) {
            throw new CertificateException("tls.crt is valid from " + newest.start() + ", and will be used then");
        }
    }

    /** During a rotation, the files may be missing or not belong together for a moment. */
    private static Parsed parse(Pem files) throws GeneralSecurityException {
        var chain = files.certificate().getCertificates();
        var key = Objects.requireNonNull(files.key().getPrivateKey());
        var own = chain.getFirst();
        if (!fits(key, own.getPublicKey())) {
            throw new CertificateException("tls.key does not fit tls.crt");
        }
        var store = Objects.requireNonNull(new PemSslStoreBundle(PemSslStore.of(chain, key), null).getKeyStore());
        var start = chain.stream().map(each -> each.getNotBefore().toInstant()).max(Instant::compareTo).orElseThrow();
        // Only its own expiry counts: a caller may not need an expired certificate further up, such as an old root.
        return new Parsed(files, store, start, own.getNotAfter().toInstant());
    }

    private static boolean fits(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey own) {
            return certified instanceof RSAKey other && own.getModulus().equals(other.getModulus());
        }
        var signature = Signature.getInstance(key instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm());
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update((byte) 0);
        return signature.verify(signed);
    }

    @Override
    public KeyStore.ProtectionParameter getProtectionParameter(String alias) {
        return new KeyStore.PasswordProtection(new char[0]);
    }
}

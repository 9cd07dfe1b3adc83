package dev.synod.server.security;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.SimpleClientHttpRequestFactory;

/**
 * Requests to an issuer of JWTs that has an authority of its own, or shows its keys only to callers with a token.
 * Kubernetes does both, and replaces these files while a pod runs. So each request reads them.
 */
public final class IssuerRequests extends SimpleClientHttpRequestFactory {

    public static final String AUTHORITY = "synod.security.issuer.authority";
    public static final String TOKEN_FILE = "synod.security.issuer.token-file";

    /** As in Spring Security's own requests. */
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final Optional<Path> authority;
    private final Optional<Path> tokenFile;

    IssuerRequests(Optional<Path> authority, Optional<Path> tokenFile) {
        this.authority = authority;
        this.tokenFile = tokenFile;
        setConnectTimeout(TIMEOUT);
        setReadTimeout(TIMEOUT);
    }

    /**
     * Empty if neither file is set.
     *
     * @throws InvalidCallersException if a file is of no use
     */
    static Optional<IssuerRequests> of(Environment environment) {
        var authority = Optional.ofNullable(environment.getProperty(AUTHORITY)).map(Path::of);
        var tokenFile = Optional.ofNullable(environment.getProperty(TOKEN_FILE)).map(Path::of);
        try {
            if (authority.isPresent()) {
                var _ = trusting(authority.get());
            }
            if (tokenFile.isPresent()) {
                var _ = token(tokenFile.get());
            }
        } catch (IOException useless) {
            throw new InvalidCallersException(String.valueOf(useless.getMessage()));
        }
        return authority.or(() -> tokenFile).map(_ -> new IssuerRequests(authority, tokenFile));
    }

    @Override
    protected void prepareConnection(HttpURLConnection connection, String method) throws IOException {
        super.prepareConnection(connection, method);
        if (!(connection instanceof HttpsURLConnection secure)) {
            throw new IOException("the issuer names " + connection.getURL() + ", which is not https");
        }
        if (authority.isPresent()) {
            secure.setSSLSocketFactory(trusting(authority.get()));
        }
        if (tokenFile.isPresent()) {
            secure.setInstanceFollowRedirects(false); // the token is only for the address in the settings
            secure.setRequestProperty(HttpHeaders.AUTHORIZATION, "Bearer " + token(tokenFile.get()));
        }
    }

    private static SSLSocketFactory trusting(Path file) throws IOException {
        try (var pem = Files.newInputStream(file)) {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("authority-" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new CertificateException("it is empty");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException useless) {
            throw new IOException(AUTHORITY + " is " + file + ", but this process reads no certificate there ("
                    + useless + "). Set it to a PEM file with the issuer's authority", useless);
        }
    }

    /** Java's own refusal of a wrong header would quote the token. */
    private static String token(Path file) throws IOException {
        try {
            var token = Files.readString(file).strip();
            if (!token.matches("\\p{Graph}+")) {
                throw new IOException("it is empty, or has several words");
            }
            return token;
        } catch (IOException useless) {
            throw new IOException(TOKEN_FILE + " is " + file + ", but this process reads no token there (" + useless
                    + "). Set it to a file with one bearer token", useless);
        }
    }
}

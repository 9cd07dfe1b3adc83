package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.Http.Answered;
import dev.synod.server.transport.tls.Authority;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** A caller's certificate ends also on a connection that stays open. */
@RestDoorTest
@Timeout(60)
class OldCertificatesTest {

    private static final Authority STAYING = new Authority("staying");
    private static final Authority LEAVING = new Authority("leaving");
    private static final X509Bundle SERVER = STAYING.certificate("localhost");

    @Autowired
    private Environment environment;

    @Autowired
    private SslBundleRegistry bundles;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        var file = CallersUnderTest.file(entry("shop", "certificate: shop.example", "*:*:*"));
        registry.add("synod.security.callers", file::toString);
        registry.add("server.ssl.bundle", () -> "api");
        registry.add("server.ssl.client-auth", () -> "want");
        registry.add("spring.ssl.bundle.pem.api.keystore.certificate", SERVER::getCertificatePEM);
        registry.add("spring.ssl.bundle.pem.api.keystore.private-key", SERVER::getPrivateKeyPEM);
        registry.add("spring.ssl.bundle.pem.api.truststore.certificate", () -> Authority.pem(STAYING, LEAVING));
    }

    @Test
    void whenItsAuthorityIsNoLongerTrusted() throws Exception {
        try (var staying = client(STAYING.certificate("shop.example"));
                var leaving = client(LEAVING.certificate("shop.example"));
                var reader = client(LEAVING.certificate("shop.example"))) {
            read(staying).is(200);
            read(leaving).is(200);
            var stream = reader.send(to("/v1/topics/synod.locks/stream"), BodyHandlers.ofLines());
            var end = CompletableFuture.runAsync(() -> stream.body().forEach(line -> {}));
            try {
                bundles.updateBundle("api", bundle(SERVER, STAYING));

                isRefused(read(leaving));
                end.get(10, TimeUnit.SECONDS);
                read(staying).is(200);
            } finally {
                reader.shutdownNow();
            }
        }
    }

    /** A chain often still has the way to an older root, for servers that do not know the new one. */
    @Test
    void butNotWithAnAuthorityThatItDoesNotNeed() {
        var own = STAYING.certificate("shop.example");
        var expired = STAYING.signedBy(new Authority("older"), Instant.now().minusSeconds(3_600));
        var both = bundle(own.getCertificatePEM() + "\n" + expired.getCertificatePEM(), own, STAYING);
        try (var client = HttpClient.newBuilder().sslContext(both.createSslContext()).build()) {
            read(client).is(200);
        }
    }

    private static void isRefused(Answered answer) {
        assertThat(answer.is(ProblemType.UNAUTHENTICATED).text("detail")).contains("certificate has expired");
        assertThat(answer.header("Connection")).as("the next one may show a new certificate").contains("close");
    }

    private static HttpClient client(X509Bundle own) {
        return HttpClient.newBuilder().sslContext(bundle(own, STAYING).createSslContext()).build();
    }

    private static SslBundle bundle(X509Bundle own, Authority trusted) {
        return bundle(own.getCertificatePEM(), own, trusted);
    }

    private static SslBundle bundle(String chain, X509Bundle own, Authority trusted) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(chain).withPrivateKey(own.getPrivateKeyPEM()),
                PemSslStoreDetails.forCertificate(Authority.pem(trusted))));
    }

    private Answered read(HttpClient client) {
        try {
            return new Answered(client.send(to("/v1/locks"), BodyHandlers.ofString()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private HttpRequest to(String path) {
        var port = environment.getRequiredProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("https://localhost:" + port + path)).build();
    }
}

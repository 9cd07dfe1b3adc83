package dev.synod.server.cli.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The webhook over a real port. What it answers about pods, the chart's tests hold. */
class WebhookServerTest {

    private static final X509Bundle AUTHORITY = authority();

    @TempDir
    private Path secret;

    private final List<String> told = new ArrayList<>();
    private volatile Instant now = Instant.now();
    private WebhookServer door;

    @BeforeEach
    void open() throws Exception {
        renew("first");
        var admission = new AdmissionReview(new SidecarTemplates(secret, "synod"), told::add);
        door = WebhookServer.open(0, certificateIn(secret).context(), admission);
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void aRenewedCertificateCountsAtTheNextConnection() throws Exception {
        assertThat(presented()).isEqualTo("CN=first");

        renew("second");

        assertThat(presented()).isEqualTo("CN=second");
    }

    @Test
    void whileItsFilesAreAwayTheCertificateBeforeIsGood() throws Exception {
        Files.delete(secret.resolve("tls.crt"));

        assertThat(presented()).isEqualTo("CN=first");
    }

    @Test
    void aKeyThatDoesNotFitIsReportedOnceAndNotUsed() throws Exception {
        renew("second");
        Files.writeString(secret.resolve("tls.key"), AUTHORITY.getPrivateKeyPEM());

        assertThat(List.of(presented(), presented())).containsOnly("CN=first");
        assertThat(told).singleElement().asString().contains("tls.key does not fit tls.crt");
    }

    @Test
    void aDamagedCertificateIsNotUsed() throws Exception {
        Files.writeString(secret.resolve("tls.crt"), "-----BEGIN CERTIFICATE-----\nA\n-----END CERTIFICATE-----\n");

        assertThat(presented()).isEqualTo("CN=first");
    }

    @Test
    void theLinksMayLeadToFilesWithOtherNames() throws Exception {
        renew("second");
        var link = secret.resolve("tls.key");
        var key = Files.move(link.toRealPath(), secret.resolve("key2.pem"));
        Files.delete(link);
        Files.createSymbolicLink(link, key);

        assertThat(presented()).isEqualTo("CN=second");
    }

    @Test
    void itDoesNotBeginWithoutACertificate() {
        assertThatThrownBy(() -> certificateIn(secret.resolve("nothing")).context())
                .isInstanceOf(KeyStoreException.class)
                .hasMessageContaining("tls.crt and tls.key");
    }

    @Test
    void whatIsNoReviewIsRefusedAndWhatIsNoPodIsAdmitted() throws Exception {
        assertThat(post("{\"apiVersion\":").statusCode()).isEqualTo(400);
        assertThat(post("{\"apiVersion\":\"v1\",\"request\":{\"uid\":\"a\"}}").statusCode()).isEqualTo(400);

        var answer = post("{\"apiVersion\":\"admission.k8s.io/v1\",\"request\":{\"uid\":\"a\"}}");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).contains("\"uid\":\"a\",\"allowed\":true,\"warnings\":[");
        assertThat(told).hasSize(1);
    }

    @Test
    void aPodCannotForgeLinesOfTheLog() throws Exception {
        post("{\"apiVersion\":\"admission.k8s.io/v1\",\"request\":{\"uid\":\"a\",\"namespace\":\"a\\nb\"}}");

        assertThat(told).singleElement().asString().startsWith("namespace=a b ");
    }

    @Test
    void aReviewWithTooManyValuesIsRefused() throws Exception {
        var review = "{\"apiVersion\":\"admission.k8s.io/v1\",\"request\":{\"uid\":\"a\",\"object\":[%s{}]}}";

        assertThat(post(review.formatted("{},".repeat(99_000))).statusCode()).isEqualTo(200);
        assertThat(post(review.formatted("{},".repeat(101_000))).statusCode()).isEqualTo(400);
    }

    @Test
    void unchangedFilesAreCheckedOnce() throws Exception {
        var certificate = certificateIn(secret);
        var first = certificate.getKeyStore();

        assertThat(certificate.getKeyStore()).isSameAs(first);
    }

    @Test
    void anExpiredCertificateIsNotUsed() throws Exception {
        renew("expired", new CertificateBuilder().notBefore(Instant.EPOCH).notAfter(Instant.ofEpochSecond(1)));

        assertThat(presented()).isEqualTo("CN=first");
        assertThatThrownBy(() -> certificateIn(secret).context())
                .hasMessageContaining("tls.crt expired at 1970");
    }

    @Test
    void theExpiryOfTheCertificateInUseIsReportedOnce() throws Exception {
        renew("second", new CertificateBuilder().notAfter(now.plusSeconds(600)));
        assertThat(presented()).isEqualTo("CN=second");

        now = now.plusSeconds(601);

        assertThat(List.of(presented(), presented())).containsOnly("CN=second");
        assertThat(told).singleElement().asString().contains("tls.crt expired at");
    }

    @Test
    void aCertificateReplacesAValidOneOnlyOnceItIsValid() throws Exception {
        now = now.minusSeconds(600);
        renew("early", new CertificateBuilder().notBefore(now.plusSeconds(60)));

        assertThat(List.of(presented(), presented())).containsOnly("CN=first");
        assertThat(told).singleElement().asString().contains("is valid from");

        now = now.plusSeconds(60);

        assertThat(presented()).isEqualTo("CN=early");
    }

    @Test
    void itAlsoWaitsForAnIntermediateCertificate() throws Exception {
        now = now.minusSeconds(600);
        var intermediate = new CertificateBuilder()
                .subject("CN=intermediate")
                .setIsCertificateAuthority(true)
                .notBefore(now.plusSeconds(60))
                .buildIssuedBy(AUTHORITY);
        renew("early", new CertificateBuilder(), intermediate);

        assertThat(presented()).isEqualTo("CN=first");

        now = now.plusSeconds(60);

        assertThat(presented()).isEqualTo("CN=early");
    }

    /** The clock of its issuer may be a little ahead. */
    @Test
    void itBeginsWithACertificateThatIsNotValidYet() throws Exception {
        renew("early", new CertificateBuilder().notBefore(now.plusSeconds(60)));

        assertThat(certificateIn(secret).getKeyStore().size()).isOne();
    }

    private ReloadingCertificate certificateIn(Path directory) {
        return new ReloadingCertificate(directory, told::add, () -> now);
    }

    private HttpResponse<String> post(String review) throws Exception {
        return asked(HttpRequest.newBuilder(at("/inject")).POST(BodyPublishers.ofString(review)));
    }

    /** By a client that is new, and so begins with a handshake. */
    private String presented() throws Exception {
        var health = asked(HttpRequest.newBuilder(at("/health")));
        assertThat(health.statusCode()).isEqualTo(200);
        var chain = health.sslSession().orElseThrow().getPeerCertificates();
        return ((X509Certificate) chain[0]).getSubjectX500Principal().getName();
    }

    private URI at(String path) {
        return URI.create("https://localhost:" + door.port() + path);
    }

    private static HttpResponse<String> asked(HttpRequest.Builder request) throws Exception {
        try (var client = HttpClient.newBuilder().sslContext(trusting()).build()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    private static SSLContext trusting() throws Exception {
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {AUTHORITY.toTrustManager()}, null);
        return context;
    }

    private static X509Bundle authority() {
        try {
            return new CertificateBuilder()
                    .subject("CN=authority")
                    .setIsCertificateAuthority(true)
                    .buildSelfSigned();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void renew(String name) throws Exception {
        renew(name, new CertificateBuilder());
    }

    private void renew(String name, CertificateBuilder certificate) throws Exception {
        renew(name, certificate, AUTHORITY);
    }

    /** As a kubelet does it: both files in a new directory, and then one link changes. */
    private void renew(String name, CertificateBuilder certificate, X509Bundle issuer) throws Exception {
        var leaf = certificate.subject("CN=" + name).addSanDnsName("localhost").buildIssuedBy(issuer);
        var version = Files.createDirectory(secret.resolve(".." + name));
        Files.writeString(version.resolve("tls.crt"), leaf.getCertificatePathPEM());
        Files.writeString(version.resolve("tls.key"), leaf.getPrivateKeyPEM());
        var next = Files.createSymbolicLink(secret.resolve("..next"), version.getFileName());
        Files.move(next, secret.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
        for (var file : List.of("tls.crt", "tls.key")) {
            if (!Files.exists(secret.resolve(file))) {
                Files.createSymbolicLink(secret.resolve(file), Path.of("..data", file));
            }
        }
    }
}

package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.synod.server.transport.tls.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.client.RestTemplate;

/** An issuer as Kubernetes is one: its certificate has an authority of its own, and its keys need a token. */
final class IssuerRequestsTest {

    private static RSAKey key;

    private final Authority cluster = new Authority("kubernetes");
    private final MockEnvironment settings = new MockEnvironment();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final HttpsServer issuer =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    @TempDir
    private Path directory;

    IssuerRequestsTest() throws IOException {}

    @BeforeAll
    static void generateKey() throws JOSEException {
        key = new RSAKeyGenerator(2_048).generate();
    }

    @BeforeEach
    void start() throws Exception {
        var tls = SSLContext.getInstance("TLS");
        tls.init(cluster.certificate("127.0.0.1").toKeyManagerFactory().getKeyManagers(), null, null);
        issuer.setHttpsConfigurator(new HttpsConfigurator(tls));
        issuer.createContext("/", this::answer);
        issuer.start();
        write(IssuerRequests.AUTHORITY, Authority.pem(new Authority("former"), cluster));
        write(IssuerRequests.TOKEN_FILE, "first\n");
    }

    @AfterEach
    void stop() {
        issuer.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            asked.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("Location", "/keys");
            exchange.sendResponseHeaders(path.equals("/moved") ? 302 : 200, 0);
            exchange.getResponseBody().write(new JWKSet(key).toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void write(String setting, String text) throws IOException {
        settings.setProperty(setting, Files.writeString(directory.resolve(setting), text).toString());
    }

    private String at(String path) {
        return "https://127.0.0.1:" + issuer.getAddress().getPort() + path;
    }

    /** Without the short timeouts, which a busy machine exceeds. */
    private RestTemplate client() {
        var requests = IssuerRequests.of(settings).orElseThrow();
        requests.setConnectTimeout(30_000);
        requests.setReadTimeout(30_000);
        return new RestTemplate(requests);
    }

    @Test
    void aJwtIsVerifiedWithItsKeys() throws Exception {
        var jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), new JWTClaimsSet.Builder().subject("web").build());
        jwt.sign(new RSASSASigner(key));

        var decoder = NimbusJwtDecoder.withJwkSetUri(at("/keys")).restOperations(client()).build();

        assertThat(decoder.decode(jwt.serialize()).getSubject()).isEqualTo("web");
        assertThat(asked).containsExactly("/keys Bearer first");
    }

    @Test
    void bothFilesMayBeReplaced() throws IOException {
        var client = client();
        write(IssuerRequests.TOKEN_FILE, "second");
        client.getForObject(at("/keys"), String.class);

        write(IssuerRequests.AUTHORITY, Authority.pem(new Authority("another")));

        assertThatThrownBy(() -> client.getForObject(at("/keys"), String.class)).hasMessageContaining("PKIX");
        assertThat(asked).containsExactly("/keys Bearer second");
    }

    @Test
    void theTokenFollowsNoRedirect() {
        client().getForObject(at("/moved"), String.class);

        assertThat(asked).containsExactly("/moved Bearer first");
    }

    @Test
    void aFileThatIsOfNoUseStopsTheStartWithoutShowingItsText() throws IOException {
        write(IssuerRequests.TOKEN_FILE, "two secrets");
        assertThatThrownBy(this::client)
                .isInstanceOf(InvalidCallersException.class)
                .hasMessageStartingWith(IssuerRequests.TOKEN_FILE)
                .hasMessageNotContaining("secrets");

        write(IssuerRequests.AUTHORITY, "");
        assertThatThrownBy(this::client).hasMessageStartingWith(IssuerRequests.AUTHORITY);
    }
}

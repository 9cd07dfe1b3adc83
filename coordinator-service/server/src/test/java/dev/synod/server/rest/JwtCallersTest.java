package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.entry;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.util.X509CertUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.synod.api.ProblemType;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.rest.Http.Answered;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Are callers with certificates and with JWTs recognized over TLS, with their rights? */
@RestDoorTest
class JwtCallersTest {

    private static final String SUBJECT = "system:serviceaccount:shop:billing";
    private static final KeyPair ISSUER = rsa();
    private static final KeyPair FORGER = rsa();

    @TempDir
    private static Path directory;

    @Autowired
    private Environment environment;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) throws Exception {
        var keys = new Keystores(directory);
        var server = keys.key("server", "localhost");
        keys.trusting("to-clients", server);
        var trusted = keys.trusting(
                "to-server", keys.key("billing", "Billing.example"), keys.key("plain", "x"), keys.key("nobody", "y"));
        var pem = "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(ISSUER.getPublic().getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
        var issuer = Files.writeString(directory.resolve("issuer.pem"), pem);
        var file = CallersUnderTest.file(
                entry("by-host", "certificate: billing.example", "locks:*:billing.*"),
                entry("by-name", "certificate: plain", "*:*:*"),
                entry("by-jwt", "subject: " + SUBJECT, "locks:*:billing.*"));
        registry.add("synod.security.callers", file::toString);
        registry.add("spring.security.oauth2.resourceserver.jwt.public-key-location", () -> issuer.toUri().toString());
        registry.add("spring.security.oauth2.resourceserver.jwt.audiences", () -> "synod");
        registry.add("server.ssl.key-store", server::toString);
        registry.add("server.ssl.key-store-password", () -> Keystores.PASSWORD);
        registry.add("server.ssl.trust-store", trusted::toString);
        registry.add("server.ssl.trust-store-password", () -> Keystores.PASSWORD);
        registry.add("server.ssl.client-auth", () -> "want");
    }

    private static KeyPair rsa() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2_048); // the search for larger primes can take many seconds
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private Answered send(String key, HttpRequest.Builder request)
            throws IOException, InterruptedException, GeneralSecurityException {
        var context = Keystores.context(directory.resolve(key + ".p12"), directory.resolve("to-clients.p12"));
        try (var client = HttpClient.newBuilder().sslContext(context).build()) {
            return new Answered(client.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        }
    }

    private HttpRequest.Builder to(String path) {
        var port = environment.getRequiredProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("https://localhost:" + port + path));
    }

    private HttpRequest.Builder acquire(String lock) {
        return json(to("/v1/locks/" + lock + "/holds/h"), "PUT", "{\"ttl\":\"10s\"}");
    }

    @Test
    void aCertificateIsKnownByItsHostOrItsCommonName() throws Exception {
        send("billing", acquire("billing.a")).is(200);
        assertThat(send("billing", acquire("orders.a")).is(ProblemType.FORBIDDEN).text("detail"))
                .isEqualTo("by-host lacks the right locks:acquire:orders.a.");
        send("plain", to("/v1/cluster").GET()).is(200);
    }

    @Test
    void aVerbThatDoesNotTrustTheInstanceNamesTheOptionForItsAuthority() {
        var instance = new InstanceClient(to("").build().uri());

        assertThatIOException()
                .isThrownBy(() -> instance.get("/v1/cluster", Duration.ofSeconds(30)))
                .withMessageContaining("--ca FILE");
    }

    @Test
    void aCertificateThatTheFileDoesNotNameIsNobodys() throws Exception {
        send("nobody", acquire("billing.b")).is(ProblemType.UNAUTHENTICATED);
        // This one the server does not trust: it takes it for none.
        send("server", acquire("billing.b")).is(ProblemType.UNAUTHENTICATED);
    }

    @Test
    void aJwtIsKnownByItsSubject() throws Exception {
        var token = jwt(ISSUER, SUBJECT, "synod", 60);
        send("nobody", with(token, acquire("billing.c"))).is(200);
        send("nobody", with(token, acquire("orders.c"))).is(ProblemType.FORBIDDEN);
        send("nobody", with(token, to("/v1/cluster").GET())).is(ProblemType.FORBIDDEN);
    }

    @Test
    void aJwtThatIsForgedOrOldOrForAnotherOrOfAStrangerIsNot() throws Exception {
        for (var token : new String[] {
            jwt(FORGER, SUBJECT, "synod", 60),
            jwt(ISSUER, SUBJECT, "synod", -3_600),
            jwt(ISSUER, SUBJECT, "elsewhere", 60),
            jwt(ISSUER, "system:serviceaccount:shop:web", "synod", 60),
            "a.b.c"
        }) {
            var refused = send("nobody", with(token, acquire("billing.d"))).is(ProblemType.UNAUTHENTICATED);
            assertThat(refused.header("WWW-Authenticate").orElseThrow()).contains("invalid_token");
            assertThat(refused.response().body()).doesNotContain(token);
        }
    }

    @Test
    void aJwtMayHaveTheTypeOfAnAccessToken() throws Exception {
        var claims = SignedJWT.parse(jwt(ISSUER, SUBJECT, "synod", 60)).getJWTClaimsSet();
        for (var type : Map.of("JWT", 200, "at+jwt", 200, "logout+jwt", 401).entrySet()) {
            var header = new JWSHeader.Builder(JWSAlgorithm.RS256).type(new JOSEObjectType(type.getKey()));
            var token = new SignedJWT(header.build(), claims);
            token.sign(new RSASSASigner(ISSUER.getPrivate()));

            send("nobody", with(token.serialize(), to("/v1/locks/billing.e").GET())).is(type.getValue());
        }
    }

    /** Its verdict is kept, so the next caller would need no certificate. Source: RFC 8705, section 3.1. */
    @Test
    void aJwtThatIsBoundToACertificateIsRefused() throws Exception {
        var store = KeyStore.getInstance(directory.resolve("billing.p12").toFile(), Keystores.PASSWORD.toCharArray());
        var certificate = (X509Certificate) store.getCertificate(store.aliases().nextElement());
        var claims = new JWTClaimsSet.Builder(SignedJWT.parse(jwt(ISSUER, SUBJECT, "synod", 60)).getJWTClaimsSet())
                .claim("cnf", Map.of("x5t#S256", X509CertUtils.computeSHA256Thumbprint(certificate).toString()));
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims.build());
        token.sign(new RSASSASigner(ISSUER.getPrivate()));

        for (var key : new String[] {"billing", "nobody"}) {
            send(key, with(token.serialize(), acquire("billing.f"))).is(ProblemType.UNAUTHENTICATED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cnf", "sub", "aud", "exp", "nbf"})
    void aSignedJwtWithAClaimOfTheWrongTypeIsRefused(String claim) throws Exception {
        var claims = SignedJWT.parse(jwt(ISSUER, SUBJECT, "synod", 60)).getPayload().toJSONObject();
        for (var wrong : List.of("text", true, List.of(1), Map.of("x5t#S256", 1))) {
            claims.put(claim, wrong);
            var token = new JWSObject(new JWSHeader(JWSAlgorithm.RS256), new Payload(claims));
            token.sign(new RSASSASigner(ISSUER.getPrivate()));

            send("billing", with(token.serialize(), acquire("billing.g"))).is(ProblemType.UNAUTHENTICATED);
        }
    }

    private static String jwt(KeyPair issuer, String subject, String audience, int seconds) throws JOSEException {
        var claims = new JWTClaimsSet.Builder()
                .subject(subject)
                .audience(audience)
                .expirationTime(Date.from(Instant.now().plusSeconds(seconds)))
                .build();
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims);
        token.sign(new RSASSASigner(issuer.getPrivate()));
        return token.serialize();
    }
}

package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.http.HttpSettings;
import dev.synod.server.http.TakenPlaces;
import dev.synod.server.http.TrustedProxies;
import dev.synod.server.security.AuditSettings;
import dev.synod.server.transport.tls.Authority;
import dev.synod.testreport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.pkitesting.X509Bundle;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.unit.DataSize;

/** With TLS, callers and an audit log, frequent requests still need no thread. They pass the same checks. */
@RestDoorTest
@Import(SecuredRequestsTest.Settings.class)
@Timeout(60)
class SecuredRequestsTest {

    private static final String RIGHTS = "sessions:open:shop*,locks:*:shop*,topics:*:shop*";
    private static final String SHOP = bearer("shop", "shop-secret", RIGHTS)
            + entry("shop", "certificate: shop.example", RIGHTS)
            + entry("shop", "subject: shop", RIGHTS);
    private static final String TOKEN = "Authorization: Bearer shop-secret\r\n";

    private static final Authority AUTHORITY = new Authority("shops");
    private static final X509Bundle SERVER = AUTHORITY.certificate("localhost");
    private static final Path CALLERS = CallersUnderTest.file(SHOP);
    private static final Path AUDIT = Path.of(CALLERS + ".audit");
    private static final AtomicBoolean IS_OLD_JWT_ACCEPTED = new AtomicBoolean();

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private WebServerApplicationContext server;

    private final String lock = "/v1/locks/" + Http.unique("shop");
    private final Gathering wire = new Gathering();
    private PlainConnection client = new PlainConnection();
    private String session = "";

    @TestConfiguration
    static class Settings {

        @Bean
        AuditSettings auditSettings() {
            return new AuditSettings(Optional.of(AUDIT), true, DataSize.ofMegabytes(10), Duration.ofDays(1));
        }

        @Bean
        HttpSettings httpSettings() {
            return new HttpSettings(1_000, Duration.ofSeconds(10), new TrustedProxies(List.of("127.0.0.1", "::1")));
        }

        /** Stands for an issuer. {@link JwtCallersTest} has real signatures. */
        @Bean
        JwtDecoder issuer() {
            return token -> {
                boolean isOld = token.equals("an.old.jwt") && IS_OLD_JWT_ACCEPTED.get();
                if (!isOld && !token.equals("a.signed.jwt")) {
                    throw new BadJwtException("forged or old");
                }
                var end = Instant.now().plusSeconds(isOld ? -1 : 600);
                return Jwt.withTokenValue(token).header("alg", "RS256").subject("shop").expiresAt(end).build();
            };
        }
    }

    @DynamicPropertySource
    static void secure(DynamicPropertyRegistry registry) {
        registry.add("synod.security.callers", CALLERS::toString);
        registry.add("server.ssl.bundle", () -> "api");
        registry.add("server.ssl.client-auth", () -> "want");
        registry.add("spring.ssl.bundle.pem.api.keystore.certificate", SERVER::getCertificatePEM);
        registry.add("spring.ssl.bundle.pem.api.keystore.private-key", SERVER::getPrivateKeyPEM);
        registry.add("spring.ssl.bundle.pem.api.truststore.certificate", () -> Authority.pem(AUTHORITY));
    }

    @BeforeEach
    void connectAndOpenASession() throws IOException {
        client = connect(wire);
        String opened = client.ask(request("POST /v1/sessions", TOKEN, "{\"process\":\"shop\",\"ttl\":\"5m\"}"));
        session = opened.replaceAll("(?s).*\"id\":\"([^\"]+)\".*", "$1");
    }

    private PlainConnection connect(Socket socket) throws IOException {
        var own = AUTHORITY.certificate("shop.example");
        var tls = SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(own.getCertificatePEM()).withPrivateKey(own.getPrivateKeyPEM()),
                PemSslStoreDetails.forCertificate(Authority.pem(AUTHORITY))));
        new PlainConnection(socket).connect(http.port(), Duration.ofSeconds(10));
        return new PlainConnection(
                tls.createSslContext().getSocketFactory().createSocket(socket, "localhost", http.port(), true));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        coordinator.forget();
    }

    /** Without a token, the certificate counts. */
    @ParameterizedTest
    @ValueSource(strings = {TOKEN, "Authorization: Bearer a.signed.jwt\r\n", ""})
    void servesKnownCallersOnTheLoop(String credentials) {
        onTheLoop(request("PUT " + lock + "/holds/a", credentials, hold(session)), 200);
        onTheLoop(request("GET " + lock, credentials, ""), 200);
        onTheLoop(request("DELETE " + lock + "/holds/a", credentials, ""), 204);
        onTheLoop(request("POST /v1/sessions/" + session + "/keep-alive", credentials, ""), 200);
        onTheLoop(request("POST /v1/topics/shop/events", credentials, event(session, 10)), 201);
    }

    /** {@link ReservedPlacesTest} has plain connections. */
    @ParameterizedTest
    @ValueSource(strings = {TOKEN, "Authorization: Bearer a.signed.jwt\r\n", ""})
    void givesTheReservedPlacesOnlyToKnownCallers(String credentials) {
        String keepAlive = "POST /v1/sessions/" + session + "/keep-alive";
        client.ask(request(keepAlive, credentials, "")); // a JWT counts only when it has been verified once
        try (var _ = TakenPlaces.exceptTheReserved(server)) {
            assertThat(client.ask(request(keepAlive, credentials, ""))).startsWith("HTTP/1.1 200");
            assertThat(client.ask(request(keepAlive, "Authorization: Bearer a.forged.jwt\r\n", "")))
                    .startsWith("HTTP/1.1 503");
        }
    }

    @Test
    void refusesStrangersAndCallersWithoutTheRight() {
        isRefused(request("GET " + lock, "Authorization: Bearer guessed\r\n", ""), 401);
        isRefused(request("GET " + lock, "Authorization: Bearer not a token\r\n", ""), 401);
        isRefused(request("GET " + lock, "Authorization: Bearer a.forged.jwt\r\n", ""), 401);
        isRefused(request("GET /v1/locks/bank", TOKEN, ""), 403);
        isRefused(request("POST /v1/sessions/bank@1/keep-alive", TOKEN, ""), 403);
        isRefused(request("POST /v1/sessions/bank%401/keep-alive", TOKEN, ""), 403);
        isRefused(request("GET /v1/topics/bank/events", TOKEN, ""), 403);
        isRefused(request("PUT " + lock + "/holds/a", TOKEN, hold("bank@1")), 403);
        isRefused(request("POST /v1/topics/shop/events", TOKEN, event("bank@1", 10)), 403);
    }

    /** A decoder accepts a JWT a little longer, because clocks differ. How long is its business. */
    @Test
    void doesNotRememberAJwtBeyondItsEnd() {
        String read = request("GET " + lock, "Authorization: Bearer an.old.jwt\r\n", "");
        IS_OLD_JWT_ACCEPTED.set(true);
        assertThat(client.ask(read)).contains(" 200 ");

        IS_OLD_JWT_ACCEPTED.set(false);

        isRefused(read, 401);
    }

    @Test
    void noticesThatATokenIsWithdrawn() throws IOException {
        String read = request("GET " + lock, "Authorization: Bearer leaving-secret\r\n", "");
        CallersUnderTest.write(CALLERS, SHOP, bearer("leaving", "leaving-secret", RIGHTS));
        Await.until("it is known", () -> client.ask(read).contains(" 200 "));
        onTheLoop(read, 200);

        CallersUnderTest.write(CALLERS, SHOP);

        Await.until("it is refused", () -> client.ask(read).contains(" 401 "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?unknown=1"})
    void addsHeadersForBrowsersAndLogs(String query) {
        String answer = client.ask(request("PUT " + lock + "/holds/a" + query, TOKEN, hold(session)));

        assertThat(answer)
                .contains("X-Content-Type-Options: nosniff", "X-Frame-Options: DENY", "Strict-Transport-Security")
                .contains("Cache-Control: no-store")
                .doesNotContain("Set-Cookie");
        Await.until("it is logged", () -> logged().size() == 1);
        assertThat(logged().getFirst()).contains("\"caller\":\"shop\"", "\"names\"");
    }

    @Test
    void logsTheAddressThatAProxyNames() {
        client.ask(request("GET " + lock, TOKEN + "X-Forwarded-For: 203.0.113.7\r\n", ""));

        Await.until("it is logged", () -> logged().size() == 1);
        assertThat(logged().getFirst()).contains("\"from\":\"203.0.113.7\"");
    }

    /** The body's first record does not fit into a buffer of the usual size behind the header. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 3_000})
    void readsALargeBodyThatComesAfterItsHeader(int padding) {
        String body = event(session, 60_000);
        String large = request("POST /v1/topics/shop/events", TOKEN + pad(padding), body);

        for (int time = 0; time < 2; time++) {
            client.send(large.substring(0, large.length() - body.length()));
            assertThat(client.ask(body)).contains(" 201 ");
            onTheLoop(request("GET " + lock, TOKEN, ""), 200);
        }
    }

    /** TLS reads both from the socket at once, but has room to decrypt only the first. */
    @ParameterizedTest
    @ValueSource(strings = {"", "Synod-After: 1\r\n"}) // on the loop, and in a thread
    void answersALargeRequestThatArrivesWithASmallOne(String header) throws IOException {
        onTheLoop(request("GET " + lock, TOKEN, ""), 200);

        wire.gather();
        client.send(request("GET " + lock, TOKEN + header + pad(300), ""));
        client.send(request("POST /v1/topics/shop/events", TOKEN, event(session, 16_100)));
        wire.sendAll();

        assertThat(client.answer()).contains(" 200 ");
        assertThat(client.answer()).contains(" 201 ");
    }

    /** Only the cluster knows which locks such a hold has, and the loop must not wait for that. */
    @Test
    void checksTheRightsToAHoldOfSeveralLocksInAThread() {
        String hold = "/v1/holds/" + Http.unique("shop");
        String locks = "{\"session\":\"" + session + "\",\"locks\":[{\"lock\":\"shop-a\"},{\"lock\":\"shop-b\"}]}";
        for (int time = 0; time < 3; time++) {
            onTheLoop(request("PUT " + hold + time, TOKEN, locks), 200);

            assertThat(client.ask(request("DELETE " + hold + time, TOKEN, ""))).contains(" 204 ");
        }
    }

    /** It asks the node twice, first for the session's caller. Still it waits for no change, so it keeps its place. */
    @Test
    void measuresTheTimeOfEachKeepAlive(@Autowired MeterRegistry registry) {
        String keepAlive = request("POST /v1/sessions/" + session + "/keep-alive", TOKEN, "");
        onTheLoop(keepAlive, 200);
        var timer = registry.get("synod.http.request").tag("endpoint", "/v1/sessions/{session}/keep-alive").timer();
        long before = timer.count();

        for (int time = 0; time < 20; time++) {
            assertThat(client.ask(keepAlive)).contains(" 200 ");
        }

        Await.until("all are measured", () -> timer.count() >= before + 20);
    }

    /** So a flood of handshakes keeps no request waiting, and a request that waits stops no handshake. */
    @Test
    void aHandshakeHasAThreadOfItsOwnWhichServesNoRequest() {
        assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName).contains("synod-tls");
        assertThat(coordinator.lastThread().isVirtual()).as("the first request of this connection").isTrue();
    }

    @Test
    void refusesABodyThatIsNull() {
        assertThat(client.ask(request("PUT " + lock + "/holds/a", TOKEN, "null"))).contains(" 400 ");
    }

    /** A thread verifies a new JWT. So it asks again. */
    private void onTheLoop(String request, int status) {
        Await.until("the loop serves " + request, () -> {
            assertThat(client.ask(request)).contains(" " + status + " ");
            return !coordinator.lastThread().isVirtual();
        });
    }

    private void isRefused(String request, int status) {
        onTheLoop(request("GET " + lock, TOKEN, ""), 200);
        int asked = coordinator.asked();

        assertThat(client.ask(request)).startsWith("HTTP/1.1 " + status);
        assertThat(coordinator.asked()).isEqualTo(asked);
    }

    /** The audit log's lines about this test's lock, without what differs from request to request. */
    private List<String> logged() {
        try {
            return Files.readAllLines(AUDIT).stream()
                    .filter(line -> line.contains(lock + "\"") || line.contains(lock + "/"))
                    .map(line -> line.replaceAll("(\"time\":\"|\"position\":)[0-9][^,}]*", "$1"))
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aWaiterLeavesTheQueueIfItSendsAFewMoreBytesAndHangsUp() throws IOException {
        waitForTheLock("50s");
        client.send("\r\n");
        client.close();

        Await.until("the queue is left", () -> !hasWaiter());
    }

    /** The second record may be as large as TLS allows, and arrives when the buffer has the first one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3_000, 15_000})
    void aWaiterLosesNoRequestThatItSendsAhead(int bytes) {
        waitForTheLock("2s");
        client.send(request("GET /v1/locks/shop-second", TOKEN, ""));
        client.send(request("GET /v1/locks/shop-third", TOKEN + pad(bytes), ""));
        client.send(request("GET /v1/locks/shop-fourth", TOKEN + pad(bytes), ""));

        assertThat(client.answer()).startsWith("HTTP/1.1 409");
        for (String name : List.of("second", "third", "fourth")) {
            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("shop-" + name);
        }
    }

    private void waitForTheLock(String wait) {
        assertThat(client.ask(request("PUT " + lock + "/holds/a", TOKEN, hold(session)))).startsWith("HTTP/1.1 200");
        String body = "{\"session\":\"" + session + "\",\"wait\":\"" + wait + "\"}";
        client.send(request("PUT " + lock + "/holds/b", TOKEN, body));
        Await.until("it waits", this::hasWaiter);
    }

    private boolean hasWaiter() {
        try (var other = connect(new Socket())) {
            return other.ask(request("GET " + lock, TOKEN, "")).contains("\"hold\":\"b\"");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String request(String start, String headers, String body) {
        String type = body.isEmpty() ? "" : "Content-Type: application/json\r\n";
        return start + " HTTP/1.1\r\nHost: localhost\r\n" + headers + type + "Content-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    private static String pad(int bytes) {
        return "Padding: " + "x".repeat(bytes) + "\r\n";
    }

    private static String hold(String session) {
        return "{\"session\":\"" + session + "\"}";
    }

    private static String event(String session, int bytes) {
        return "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":\"" + "x".repeat(bytes) + "\"}";
    }

    /** A socket that can send several records of TLS at once. */
    private static final class Gathering extends Socket {

        private Optional<OutputStream> out = Optional.empty();
        private boolean isGathering;

        void gather() {
            isGathering = true;
        }

        void sendAll() throws IOException {
            isGathering = false;
            getOutputStream().flush();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            if (out.isEmpty()) {
                out = Optional.of(new BufferedOutputStream(super.getOutputStream(), 1 << 16) {
                    @Override
                    public synchronized void flush() throws IOException {
                        if (!isGathering) {
                            super.flush();
                        }
                    }
                });
            }
            return out.orElseThrow();
        }
    }
}

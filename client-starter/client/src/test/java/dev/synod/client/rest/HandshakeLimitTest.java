package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.rest.ApiRequest.Method;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HandshakeLimitTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> accepted = new ArrayList<>();

    @AfterEach
    void end() throws IOException {
        threads.shutdownNow();
        for (var socket : accepted) {
            socket.close();
        }
    }

    @Test
    void onlyAKeepAliveConnectsWhileTooManyHandshakesRun() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(20_000);
            var endpoint = endpoint(silent, Optional.empty());
            for (int i = 0; i < HandshakeLimit.AT_ONCE; i++) {
                var unused = threads.submit(() -> send(endpoint, "/v1/locks/{lock}", LONG));
                accepted.add(silent.accept());
            }

            assertThatThrownBy(() -> send(endpoint, "/v1/locks/{lock}", Duration.ofMillis(1)))
                    .hasMessageContaining("too many TLS connections");
            assertThatThrownBy(() -> send(endpoint, ApiRequest.KEEP_ALIVE, Duration.ofMillis(1)))
                    .hasMessageContaining("cannot connect");
        }
    }

    @Test
    void aTurnThatEndsTwiceMakesRoomForOneOther() {
        var limit = new HandshakeLimit();
        var first = limit.await(Duration.ZERO);
        first.end();
        first.end();

        for (int i = 0; i < HandshakeLimit.AT_ONCE; i++) {
            limit.await(Duration.ZERO);
        }
        assertThatThrownBy(() -> limit.await(Duration.ZERO)).hasMessageContaining("too many TLS connections");
    }

    @Test
    void aRequestThatWaitsForItsAnswerKeepsNobodyFromConnecting(@TempDir Path folder) throws Exception {
        var tls = selfSigned(folder.resolve("keys.p12"));
        try (var slow = tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            slow.setSoTimeout(20_000);
            var endpoint = endpoint(slow, Optional.of(tls));
            for (int i = 0; i <= HandshakeLimit.AT_ONCE; i++) {
                var unused = threads.submit(() -> send(endpoint, "/v1/locks/{lock}", LONG));
                accepted.add(slow.accept());

                assertThat(accepted.get(i).getInputStream().readNBytes(4)).asString().isEqualTo("POST");
            }
        }
    }

    /** With TLS 1.3, a client learns of it only when it reads the first answer. */
    @Test
    void aRefusedCertificateIsNotReportedAsSilence(@TempDir Path folder) throws Exception {
        var tls = selfSigned(folder.resolve("keys.p12"));
        var withoutKey = context(folder.resolve("keys.p12"), false);
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var sent = threads.submit(() -> send(endpoint(server, Optional.of(withoutKey)), "/v1/locks/{lock}", LONG));
            accepted.add(server.accept());
            var strict = (SSLSocket) tls.getSocketFactory().createSocket(accepted.get(0), null, false);
            strict.setNeedClientAuth(true);
            var unused = threads.submit(strict::getSession);

            assertThatThrownBy(sent::get).hasMessageContaining("refused this application's certificate");
        }
    }

    private static SSLContext selfSigned(Path file) throws Exception {
        var keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-keyalg", "EC",
                "-dname", "CN=node", "-ext", "SAN=ip:127.0.0.1", "-storepass", "secret", "-keystore", file.toString());
        assertThat(keytool.start().waitFor()).isZero();
        return context(file, true);
    }

    private static SSLContext context(Path file, boolean hasKey) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(hasKey ? keys.getKeyManagers() : null, trust.getTrustManagers(), null);
        return context;
    }

    private static Endpoint endpoint(ServerSocket server, Optional<SSLContext> tls) {
        var address = URI.create("https://127.0.0.1:" + server.getLocalPort());
        var access = new ClientCredentials(Optional::empty, () -> tls);
        var settings = new RestSettings(List.of(address), LONG, LONG, LONG, LONG, access, TraceHeader.NONE);
        return new Endpoint(address, settings);
    }

    private static HttpAnswer send(Endpoint endpoint, String path, Duration timeout) {
        Optional<String> none = Optional.empty();
        var request = new ApiRequest(Method.POST, path, List.of("a"), none, none, Duration.ZERO, timeout, timeout);
        return endpoint.send(request, none);
    }
}

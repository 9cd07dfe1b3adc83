package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.http.HttpMethod;

@Timeout(30)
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
            var endpoint = endpoint(URI.create("https://127.0.0.1:" + silent.getLocalPort()));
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

    private static Endpoint endpoint(URI address) {
        var usual = RestSettings.of(List.of(address));
        var settings = new RestSettings(usual.endpoints(), LONG, LONG, LONG, LONG, usual.access(), usual.trace());
        return new Endpoint(address, new ConnectionPool(settings), settings);
    }

    private static HttpAnswer send(Endpoint endpoint, String path, Duration timeout) {
        Optional<String> none = Optional.empty();
        var request = new ApiRequest(HttpMethod.POST, path, List.of("a"), none, none, Duration.ZERO, timeout, timeout);
        return endpoint.send(request, none);
    }
}

package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.synod.server.ops.Tracing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Do the settings lead to a collector, or to an error that says what to change? */
class TraceCollectorTest {

    @Test
    void withoutAnAddressThereAreNoTraces() {
        assertThat(TraceCollector.open(new SynodServerProperties.Tracing(null, 0.1), Map.of())).isSameAs(Tracing.OFF);
        assertThat(TraceCollector.open(new SynodServerProperties.Tracing("", 0.1), Map.of())).isSameAs(Tracing.OFF);
    }

    @ParameterizedTest
    @CsvSource({
        "http://collector:4318, http://collector:4318/v1/traces",
        "http://collector:4318/, http://collector:4318/v1/traces",
        "https://collector/own/path, https://collector/own/path"
    })
    void anAddressWithoutAPathGetsThatOfCollectors(String written, String address) {
        assertThat(TraceCollector.address(written)).hasToString(address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"collector:4318", "grpc://collector:4317", "http://", "http://a b"})
    void whatIsNoAddressIsRefused(String written) {
        assertThatThrownBy(() -> TraceCollector.address(written))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContainingAll("synod.tracing.endpoint is " + written, "http://collector:4318");
    }

    @Test
    void aCollectorGetsTheSpansByHttp() throws IOException {
        var received = new CompletableFuture<String>();
        var collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/v1/traces", exchange -> {
            received.complete(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
        var address = "http://localhost:" + collector.getAddress().getPort();

        try (var tracing = TraceCollector.open(
                new SynodServerProperties.Tracing(address, 1), Map.of("service.instance.id", "node-7"))) {
            tracing.begin("/v1/locks/ledger", _ -> null).end("GET", "/v1/locks/{lock}", 200);
        } finally {
            collector.stop(0);
        }

        // Texts are readable in protobuf.
        assertThat(received).isCompleted();
        assertThat(received.join()).contains("GET /v1/locks/{lock}", "/v1/locks/ledger", "node-7");
    }

    @Test
    void aShareAboveOneIsRefused() {
        var settings = new SynodServerProperties.Tracing("http://collector:4318", 50);

        assertThatThrownBy(() -> TraceCollector.open(settings, Map.of()))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContaining("from 0 to 1");
    }
}

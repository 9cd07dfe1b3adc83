package dev.synod.server.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's health check works without the server's jar, which is not at its place here. */
@Timeout(60)
class ImageHealthTest {

    @ParameterizedTest
    @CsvSource({
        "MANAGEMENT_SERVER_PORT, 0.0.0.0, 200, 0",
        "MANAGEMENT_SERVER_PORT, 127.0.0.2, 200, 69",
        "SERVER_PORT, '', 200, 0",
        "SERVER_PORT, 127.0.0.1, 503, 1",
        "OTHER_PORT, '', 200, 69"
    })
    void exitsAsTheVerbDoes(String variable, String address, int status, int code)
            throws IOException, InterruptedException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/actuator/health/readiness", exchange -> exchange.sendResponseHeaders(status, -1));
        var check = new ProcessBuilder("sh", Repository.here().root().resolve("docker/synod").toString(), "health");
        check.environment().put("MANAGEMENT_SERVER_PORT", String.valueOf(Ports.free()));
        check.environment().put("SERVER_PORT", String.valueOf(Ports.free()));
        check.environment().put("SERVER_ADDRESS", address);
        check.environment().put(variable, String.valueOf(server.getAddress().getPort()));

        server.start();
        try {
            assertThat(check.start().waitFor()).isEqualTo(code);
        } finally {
            server.stop(0);
        }
    }
}

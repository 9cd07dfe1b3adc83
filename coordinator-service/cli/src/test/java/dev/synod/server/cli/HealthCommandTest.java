package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Does the verb report the instance's health, on either port that may serve it? */
class HealthCommandTest {

    @ParameterizedTest
    @CsvSource({"200, 0", "503, 1", "404, 1"})
    void readinessIsTheExitCode(int status, int exitCode) throws IOException {
        try (var instance = new Instance(status)) {
            var apart = Map.of("MANAGEMENT_SERVER_PORT", instance.port(), "SERVER_PORT", free());
            var together = Map.of("MANAGEMENT_SERVER_PORT", free(), "SERVER_PORT", instance.port());

            assertThat(new HealthCommand(apart).call()).isEqualTo(exitCode);
            assertThat(new HealthCommand(together).call()).isEqualTo(exitCode);
        }
    }

    @ParameterizedTest
    @CsvSource({"SERVER_ADDRESS, 0.0.0.0, 0", "SERVER_ADDRESS, ::, 0", "SERVER_ADDRESS, 127.0.0.2, 69",
        "MANAGEMENT_SERVER_ADDRESS, 127.0.0.2, 69"})
    void itAsksAtTheAddressOfTheInstance(String variable, String address, int exitCode) throws IOException {
        try (var instance = new Instance(200)) {
            var variables = Map.of("MANAGEMENT_SERVER_PORT", instance.port(), "SERVER_PORT", free(), variable, address);

            assertThat(new HealthCommand(variables).call()).isEqualTo(exitCode);
        }
    }

    @Test
    void whoDoesNotAnswerIsNotReady() throws IOException {
        var nobody = Map.of("MANAGEMENT_SERVER_PORT", free(), "SERVER_PORT", free());

        assertThat(new HealthCommand(nobody).call()).isEqualTo(ExitCode.UNREACHABLE);
    }

    private static String free() {
        return String.valueOf(Ports.free());
    }

    /** Answers with one status where an instance has its readiness, and with 418 elsewhere. */
    private static final class Instance implements AutoCloseable {

        private final HttpServer server;

        Instance(int status) throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                var path = exchange.getRequestURI().getPath();
                exchange.sendResponseHeaders(path.equals("/actuator/health/readiness") ? status : 418, -1);
                exchange.close();
            });
            server.start();
        }

        String port() {
            return String.valueOf(server.getAddress().getPort());
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}

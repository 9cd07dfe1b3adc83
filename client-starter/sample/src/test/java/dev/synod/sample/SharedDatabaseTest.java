package dev.synod.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The database of the demo has no password. Who can reach it? */
@Timeout(60)
class SharedDatabaseTest {

    @Test
    void itListensOnOneAddressOnly() throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classes = System.getProperty("java.class.path");
        var process = new ProcessBuilder(java, "-cp", classes, SampleApplication.class.getName(), "database", "0")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var output = process.inputReader()) {
            var url = output.readLine().replace("database: ", "");
            int port = Integer.parseInt(url.replaceAll(".*localhost:|/mem.*", ""));

            try (var connection = DriverManager.getConnection(url)) {
                assertThat(connection.isValid(10)).isTrue();
            }
            assertThatIOException().isThrownBy(() -> connect("127.0.0.2", port));
        } finally {
            process.destroyForcibly();
        }
    }

    private static void connect(String address, int port) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(address), port), 2_000);
        }
    }
}

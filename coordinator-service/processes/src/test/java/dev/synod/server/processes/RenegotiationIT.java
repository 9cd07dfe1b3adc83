package dev.synod.server.processes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.tls.Authority;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A second handshake of TLS 1.2 would run in a request's thread. The JVM refuses it, so this needs a process. */
@Timeout(120)
@Tag("long")
class RenegotiationIT {

    private static final byte[] REQUEST =
            "GET /v1/nothing HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(US_ASCII);

    private final Authority authority = new Authority("nodes");
    private final int port = Ports.free();

    @Test
    void aClientCannotAskForASecondHandshake(@TempDir Path directory) throws IOException, GeneralSecurityException {
        var secret = new MountedSecret(directory.resolve("secret"));
        secret.put(authority.certificate("localhost"), authority);
        int operations = Ports.free();
        var settings = new ArrayList<>(secret.settings());
        settings.addAll(List.of(
                "--server.port=" + port,
                "--server.ssl.bundle=node",
                "--management.server.port=" + operations,
                "--synod.node.data-dir=" + directory.resolve("data")));
        try (var node = new InstanceProcess(directory.resolve("node.log"), operations, settings).start()) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(answerAfterHandshakes(1)).startsWith("HTTP/1.1 404");
            assertThat(answerAfterHandshakes(2)).isEmpty();
        }
    }

    /** Empty if the server ends the connection. */
    private String answerAfterHandshakes(int times) throws IOException, GeneralSecurityException {
        var context = SSLContext.getInstance("TLSv1.2");
        var trusted = Authority.credentials(authority.certificate("client"), authority).roots();
        context.init(null, new TrustManager[] {trusted}, null);
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            for (int time = 0; time < times; time++) {
                socket.startHandshake();
            }
            return ask(socket);
        }
    }

    private static String ask(SSLSocket socket) throws SocketTimeoutException {
        try {
            socket.getOutputStream().write(REQUEST);
            return new String(socket.getInputStream().readNBytes(12), US_ASCII);
        } catch (SocketTimeoutException silent) {
            throw silent;
        } catch (IOException ended) {
            return "";
        }
    }
}

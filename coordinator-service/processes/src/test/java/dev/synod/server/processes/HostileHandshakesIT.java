package dev.synod.server.processes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.tls.Authority;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The limits of handshakes depend on the settings and the heap of the JVM, so this needs a process. */
@Timeout(120)
@Tag("long")
class HostileHandshakesIT {

    private static final byte[] REQUEST =
            "GET /v1/nothing HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(US_ASCII);

    private final Authority authority = new Authority("nodes");
    private final int port = Ports.free();
    private final int peers = Ports.free();

    /** It would run in a request's thread. */
    @Test
    void aClientCannotAskForASecondHandshake(@TempDir Path directory) throws IOException, GeneralSecurityException {
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(answerAfterHandshakes("TLSv1.2", 1)).startsWith("HTTP/1.1 404");
            assertThat(answerAfterHandshakes("TLSv1.2", 2)).isEmpty();
        }
    }

    @Test
    void hellosWithThousandsOfAuthoritiesDoNotFillTheHeap(@TempDir Path directory) throws IOException {
        var strangers = new ArrayList<Socket>();
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);
            byte[] hello = helloWithAuthorities();

            while (strangers.size() < 240) {
                var stranger = new Socket(InetAddress.getLoopbackAddress(), strangers.size() < 120 ? port : peers);
                strangers.add(stranger);
                stranger.setSoTimeout(30_000);
                stranger.getOutputStream().write(hello);
                assertThat(stranger.getInputStream().read()).as("the handshake goes on").isEqualTo(0x16);
            }

            assertThat(node.isReady()).isTrue();
        } finally {
            for (var stranger : strangers) {
                stranger.close();
            }
        }
    }

    /** The JDK keeps each of them until the connection ends. */
    @Test
    void aClientCannotUpdateItsKeysWithoutEnd(@TempDir Path directory) throws IOException, GeneralSecurityException {
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(answerAfterHandshakes("TLSv1.3", 10)).startsWith("HTTP/1.1 404");
            assertThat(answerAfterHandshakes("TLSv1.3", 20)).isEmpty();
        }
    }

    /** The answers to one such record take 3 MB. */
    @Test
    void norCanItHideUpdatesInItsLastRecord(@TempDir Path directory) throws IOException, GeneralSecurityException {
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(bytesAfterHiddenUpdates(3, 0)).isEqualTo(100);
            assertThat(bytesAfterHiddenUpdates(50, 0)).isLessThan(100);
            assertThat(bytesAfterHiddenUpdates(3_000, 0)).isLessThan(100);
        }
    }

    @Test
    void aClientMayPadItsLastRecord(@TempDir Path directory) throws IOException, GeneralSecurityException {
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(bytesAfterHiddenUpdates(0, 4_000)).isEqualTo(100);
        }
    }

    /** At most 100. A session ticket is longer, and an alert is shorter. */
    private int bytesAfterHiddenUpdates(int count, int padding) throws IOException, GeneralSecurityException {
        try (var stranger = new Socket(InetAddress.getLoopbackAddress(), port)) {
            stranger.setSoTimeout(30_000);
            var allowsTickets = "002d00020101";
            new RawHandshake(stranger).run(hello(allowsTickets), "1800000101".repeat(count), padding);
            return stranger.getInputStream().readNBytes(100).length;
        }
    }

    /** The session would keep these lists, when the handshake no longer counts. */
    @Test
    void aHelloWithThousandsOfSchemesOrALongNameIsRefused(@TempDir Path directory) throws IOException {
        try (var node = start(directory)) {
            node.awaitReady(ClusterOfProcesses.START);

            assertThat(goesOn("0032" + sized(sized("0403".repeat(50))))).isTrue();
            assertThat(goesOn("0032" + sized(sized("0403".repeat(7_000))))).isFalse();
            assertThat(goesOn("0000" + sized(sized("01" + sized("61"))))).isTrue();
            assertThat(goesOn("0000" + sized(sized("01" + sized("61".repeat(9_000)))))).isFalse();
        }
    }

    private boolean goesOn(String extension) throws IOException {
        try (var stranger = new Socket(InetAddress.getLoopbackAddress(), port)) {
            stranger.setSoTimeout(30_000);
            stranger.getOutputStream().write(hello(extension));
            return stranger.getInputStream().readNBytes(300).length == 300; // more than a hello and an alert
        }
    }

    private static byte[] helloWithAuthorities() {
        var issuer = HexFormat.of().formatHex(new X500Principal("CN=nodes").getEncoded());
        return hello("002f" + sized(sized(sized("3000").repeat(4_000) + sized(issuer))));
    }

    /** One record. Source: RFC 8446, sections 4.1.2 and 4.2.4. */
    private static byte[] hello(String extension) {
        var random = "09".repeat(32);
        var extensions = "002b0003020304" // TLS 1.3
                + "000a00060004001d0017" // X25519 and P-256
                + "000d000400020403" // ECDSA
                + "0033" + sized(sized("001d" + sized(RawHandshake.KEY_SHARE)))
                + extension;
        var hello = "0303" + random + "00" + sized("1301") + "0100" + sized(extensions);
        return HexFormat.of().parseHex("160303" + sized("0100" + sized(hello)));
    }

    private static String sized(String hex) {
        return HexFormat.of().toHexDigits((short) (hex.length() / 2)) + hex;
    }

    private InstanceProcess start(Path directory) {
        var secret = new MountedSecret(directory.resolve("secret"));
        secret.put(authority.certificate("localhost"), authority);
        int operations = Ports.free();
        var settings = new ArrayList<>(secret.settings());
        settings.addAll(List.of(
                "--server.port=" + port,
                "--server.ssl.bundle=node",
                "--synod.node.id=1",
                "--synod.cluster.members=1=127.0.0.1:" + peers,
                "--synod.cluster.alone=true",
                "--synod.peer.ssl-bundle=node",
                "--management.server.port=" + operations,
                "--synod.node.data-dir=" + directory.resolve("data")));
        return new InstanceProcess(directory.resolve("node.log"), operations, List.of("-Xmx64m"), settings).start();
    }

    /** Empty if the server ends the connection. With TLS 1.3, each later handshake is a KeyUpdate. */
    private String answerAfterHandshakes(String protocol, int times) throws IOException, GeneralSecurityException {
        var context = SSLContext.getInstance(protocol);
        var trusted = Authority.credentials(authority.certificate("client"), authority).roots();
        context.init(null, new TrustManager[] {trusted}, null);
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            socket.startHandshake();
            return ask(socket, times - 1);
        }
    }

    private static String ask(SSLSocket socket, int moreHandshakes) throws SocketTimeoutException {
        try {
            for (int time = 0; time < moreHandshakes; time++) {
                socket.startHandshake();
            }
            socket.getOutputStream().write(REQUEST);
            return new String(socket.getInputStream().readNBytes(12), US_ASCII);
        } catch (SocketTimeoutException silent) {
            throw silent;
        } catch (IOException ended) {
            return "";
        }
    }
}

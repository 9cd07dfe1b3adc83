package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.synod.node.TransportContract.Heard;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.tls.Authority;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What a node does if another program answers at the address of a peer. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class WrongAddressTest {

    private static final NodeId ONE = new NodeId(1);
    private static final byte[] HTTP = "HTTP/1.1 400 \r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.UTF_8);

    private final CapturedLog log = new CapturedLog();
    private final Loopback network = new Loopback();
    private final Heard heard = new Heard();
    private final ServerSocket program = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final PeerAddress address = new PeerAddress(Loopback.HOST, program.getLocalPort());

    WrongAddressTest() throws IOException {}

    @AfterEach
    void tearDown() throws IOException {
        network.close();
        program.close();
        log.close();
    }

    @Test
    void aServerOfHttpIsLoggedOnceWithTheSettingToCorrect() {
        connectSeveralTimes(HTTP, Security.PLAINTEXT);

        assertOneWarningWithTheRemedy();
    }

    @Test
    void aNodeWithTlsLogsAServerOfHttpToo() {
        var authority = new Authority("cluster");
        var credentials = Authority.credentials(authority.certificate(Loopback.HOST), authority);

        connectSeveralTimes(HTTP, CertifiedNodes.certified(credentials));

        assertOneWarningWithTheRemedy();
    }

    /** A server of HTTP/2 may begin with empty settings. They look like a frame of four bytes. */
    @Test
    void aFrameThatIsNoWelcomeDoesNotCountAsOne() {
        connectSeveralTimes(HexFormat.of().parseHex("000000040000000000"), Security.PLAINTEXT);

        assertThat(log.lines(Level.INFO, "")).isEmpty();
        assertThat(heard.losses()).isEmpty();
        assertOneWarningWithTheRemedy();
    }

    /** The API of a node waits for the end of a request's head. A greeting has none. A paused node is silent, too. */
    @Test
    void aPortThatNeverAnswersIsLoggedWithTheSettingToCorrect() {
        start(Security.PLAINTEXT);

        network.await("a warning", () -> !log.lines(Level.WARN, "").isEmpty());

        assertThat(log.lines(Level.WARN, "")).singleElement().asString()
                .startsWith("node=1 peer=2 at=" + address + " accepts connections, but does not answer")
                .contains("paused", "synod.cluster.members", "synod.peer.port");
    }

    private void start(Security security) {
        network.start(
                new TransportSettings("test", ONE, network.at(ONE), Map.of(new NodeId(2), address), security), heard);
    }

    private void assertOneWarningWithTheRemedy() {
        assertThat(log.lines(Level.WARN, "")).singleElement().asString()
                .startsWith("node=1 peer=2 at=" + address + " answers, but not as a node of Synod")
                .contains("synod.cluster.members", "synod.peer.port");
    }

    private void connectSeveralTimes(byte[] answer, Security security) {
        Thread.startVirtualThread(() -> answerAll(answer));
        start(security);
        network.await("several attempts", () ->
                log.lines(Level.DEBUG, "peer=2 not reached").size() + log.lines(Level.INFO, "peer=2 lost").size() >= 4);
    }

    private void answerAll(byte[] answer) {
        while (!program.isClosed()) {
            try (var caller = program.accept()) {
                caller.getOutputStream().write(answer);
                caller.shutdownOutput();
                caller.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // The caller has left, or the test has ended.
            }
        }
    }
}

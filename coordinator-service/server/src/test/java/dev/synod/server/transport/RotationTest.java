package dev.synod.server.transport;

import static dev.synod.server.transport.CertifiedNodes.OBSERVER;
import static dev.synod.server.transport.CertifiedNodes.host;
import static dev.synod.server.transport.CertifiedNodes.number;
import static dev.synod.server.transport.tls.Authority.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.synod.node.TransportContract.Heard.Letter;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.tls.Authority;
import dev.synod.server.transport.tls.Certificates;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What becomes of connections whose certificates are renewed, or are not. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class RotationTest {

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final String LEFT = "node=1 peer=2 lost: it presented a certificate for 127.0.0.2";

    /** Above those by which nodes find each other. */
    private static final long FIRST = 1_000_000;

    private final Authority before = new Authority("before");
    private final Authority after = new Authority("after");
    private final CapturedLog log = new CapturedLog();
    private final CertifiedNodes nodes = new CertifiedNodes();
    private long sent;

    @AfterEach
    void tearDown() {
        nodes.close();
        log.close();
    }

    @Test
    void allCertificatesAndTheirAuthorityChangeUnderLoadAndNoMessageIsLost() {
        var first = new Certificates(credentials(before.certificate(host(1)), before));
        var second = new Certificates(credentials(before.certificate(host(2)), before));
        var one = nodes.member(1, new Certified(first, OBSERVER));
        var two = nodes.member(2, new Certified(second, OBSERVER));
        nodes.awaitReached(one, 2);
        nodes.awaitReached(two, 1);

        sendUntilReopened(one, () -> first.renew(credentials(before.certificate(host(1)), before, after)));
        sendUntilReopened(one, () -> second.renew(credentials(before.certificate(host(2)), before, after)));
        sendUntilReopened(one, () -> first.renew(credentials(after.certificate(host(1)), before, after)));
        sendUntilReopened(one, () -> second.renew(credentials(after.certificate(host(2)), before, after)));
        sendUntilReopened(one, () -> first.renew(credentials(after.certificate(host(1)), after)));
        sendUntilReopened(one, () -> second.renew(credentials(after.certificate(host(2)), after)));

        var all = LongStream.range(0, sent).mapToObj(each -> new Letter(ONE, number(FIRST + each))).toList();
        Loopback.await("all messages", Duration.ofSeconds(30), () -> nodes.heard(2).letters().containsAll(all));
        System.out.println("rotated six times under " + sent + " messages");
        assertThat(nodes.heard(2).losses()).isEmpty();
        assertThat(log.lines(Level.WARN, "")).isEmpty();
    }

    /**
     * A renewal opens both connections again. The next step waits for both: a handshake that has begun with an old
     * certificate is rightly refused if its authority is removed meanwhile.
     */
    private void sendUntilReopened(TcpTransport from, Runnable renewal) {
        int forth = opened(1, 2);
        int back = opened(2, 1);
        renewal.run();
        Loopback.await("two new connections", Duration.ofSeconds(30), () -> {
            from.send(TWO, number(FIRST + sent++));
            return opened(1, 2) > forth && opened(2, 1) > back;
        });
    }

    private int opened(int caller, int called) {
        return log.lines(Level.INFO, "node=" + caller + " peer=" + called + " reached").size();
    }

    /** For example, an old secret was restored. All nodes would lose each other at once. */
    @Test
    void anExpiredCertificateDoesNotReplaceAValidOneButTheNewAuthoritiesCount() {
        var first = new Certificates(credentials(before.certificate(host(1)), before));
        nodes.member(2, CertifiedNodes.certified(credentials(after.certificate(host(2)), before, after)));

        first.renew(credentials(before.until(Instant.now().minusSeconds(60), host(1)), before, after));

        nodes.awaitReached(nodes.caller(1, 2, new Certified(first, OBSERVER)), 2);
        assertThat(log.lines(Level.WARN, "the new certificate expired at ")).hasSize(1);
    }

    /** It could go on voting over the stream that the other node has opened. */
    @Test
    void aCalledNodeIsLeftWhenItsAuthorityIsNoLongerTrusted() {
        var own = after.certificate(host(1));
        var first = new Certificates(credentials(own, before, after));
        nodes.member(2, CertifiedNodes.certified(credentials(before.certificate(host(2)), before, after)));
        nodes.awaitReached(nodes.caller(1, 2, new Certified(first, OBSERVER)), 2);

        first.renew(credentials(own, after));

        Loopback.await("the called is left", Duration.ofSeconds(30), () -> !nodes.heard(1).losses().isEmpty());
        assertThat(log.lines(Level.INFO, LEFT + " that is not signed by an authority this node trusts")).hasSize(1);
    }

    @Test
    @Tag("long")
    void aCertificateThatNobodyRenewsDoesNotOutliveItself() {
        var end = Instant.now().plusSeconds(6);
        nodes.member(1, CertifiedNodes.certified(credentials(before.certificate(host(1)), before)));
        var two = nodes.member(2, CertifiedNodes.certified(credentials(before.until(end, host(2)), before)));
        nodes.awaitReached(two, 1);

        Loopback.await("the caller is refused", Duration.ofSeconds(30), () ->
                !log.lines(Level.WARN, "node=1 refused a peer at=127.0.0.1: node 2 presented a certificate for"
                        + " 127.0.0.2 that expired at ")
                        .isEmpty());
        Loopback.await("the called is left", Duration.ofSeconds(30), () ->
                !log.lines(Level.INFO, LEFT + " that expired at ").isEmpty());
        assertThat(Instant.now()).isAfter(end);
    }
}

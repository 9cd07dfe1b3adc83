package dev.synod.server.transport;

import static dev.synod.server.transport.CertifiedNodes.OBSERVER;
import static dev.synod.server.transport.CertifiedNodes.certified;
import static dev.synod.server.transport.CertifiedNodes.host;
import static dev.synod.server.transport.tls.Authority.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.server.ops.RefusalProblems;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.tls.Authority;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a node believes that it is who it says, and what both logs say of the others. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class IdentityTest {

    private final Authority authority = new Authority("ours");
    private final CapturedLog log = new CapturedLog();
    private final CertifiedNodes nodes = new CertifiedNodes();
    private long probes;

    @AfterEach
    void tearDown() {
        nodes.close();
        log.close();
    }

    @Test
    void membersWithCertificatesForTheirHostsTalkInAllDirections() {
        var one = nodes.member(1, holder(host(1)));
        var two = nodes.member(2, holder(host(2), "synod-2.example"));

        nodes.awaitReached(one, 2);
        nodes.awaitReached(two, 1);

        assertThat(log.lines(Level.WARN, "")).isEmpty();
    }

    @Test
    void aMemberCannotSpeakForAnother() {
        nodes.member(1, holder(host(1)));
        nodes.member(3, holder(host(2)));

        awaitBoth(
                "node=1 refused a peer at=127.0.0.1: node 3 is a member at 127.0.0.3, but its certificate is for"
                        + " 127.0.0.2. Give that node a certificate for 127.0.0.3",
                "node=3 peer=1 at=" + nodes.at(1) + " refused this node: node 3 is a member at 127.0.0.3");
        awaitWarning("node=1 refused a peer: the node at " + nodes.at(3) + " presented a certificate for 127.0.0.2,"
                + " which is not for this connection");
        assertThat(nodes.heard(1).letters()).isEmpty();
    }

    @Test
    void anObserverSpeaksAsOneAndForNoMember() {
        nodes.member(1, holder(host(1)));

        nodes.awaitReached(nodes.caller(1_000_001, Role.OBSERVER, holder(OBSERVER)), 1);
        nodes.caller(2, Role.MEMBER, holder(OBSERVER));
        awaitBoth(
                "node=1 refused a peer at=127.0.0.1: node 2 is a member at 127.0.0.2, but its certificate is for"
                        + " synod-observer",
                "node=2 peer=1 at=" + nodes.at(1) + " refused this node: node 2 is a member at 127.0.0.2");
        nodes.caller(4, Role.MEMBER, holder(OBSERVER));
        awaitWarning("node=4 peer=1 at=" + nodes.at(1) + " refused this node: node 4 wants to be a member, but its"
                + " certificate is for observers. Set synod.node.role=observer");
    }

    /** Observers from which others learn have such a certificate, and so may nodes that are about to join. */
    @Test
    void whoIsAdmittedAsAnObserverOnlyAsksUntilItIsAdded() {
        var one = nodes.member(1, holder(host(1)));
        var four = nodes.caller(4, Role.MEMBER, holder(OBSERVER, host(4)));
        nodes.awaitReached(four, 1);
        assertThat(isHeardAsAMember(four)).isFalse();

        var members = nodes.members();
        members.put(new NodeId(4), "127.0.0.4:7172");
        one.setMembers(members);

        assertThat(isHeardAsAMember(four)).isTrue();
    }

    @Test
    @Tag("long")
    void whoIsRemovedAndMayObserveSoonOnlyAsks() {
        var one = nodes.member(1, holder(host(1)));
        var three = nodes.caller(3, Role.MEMBER, holder(OBSERVER, host(3)));
        nodes.awaitReached(three, 1);

        var members = nodes.members();
        members.remove(new NodeId(3));
        one.setMembers(members);

        assertThat(isHeardAsAMember(three)).as("it may have to hand over").isTrue();
        Loopback.await("its messages to be dropped", Duration.ofSeconds(30), () -> !isHeardAsAMember(three));
    }

    /** Whether node 1 takes a message that is no question. */
    private boolean isHeardAsAMember(TcpTransport sender) {
        long number = ++probes;
        var probe = new PeerMessage.Consensus(new Message.Probe(new Ballot(number, new NodeId(2))));
        var after = CertifiedNodes.number(1_000_000 + number);
        sender.send(new NodeId(1), probe);
        sender.send(new NodeId(1), after);
        Loopback.await("the question after it", Duration.ofSeconds(30), () -> nodes.heard(1).has(after));
        return nodes.heard(1).has(probe);
    }

    @Test
    void whoIsNeitherMemberNorObserverIsRefusedUntilItIsAdded() {
        var one = nodes.member(1, holder(host(1)));
        var four = nodes.caller(4, Role.MEMBER, holder(host(4)));
        awaitBoth(
                "node=1 refused a peer at=127.0.0.1: node 4 is not a member, and its certificate is for 127.0.0.4",
                "node=4 peer=1 at=" + nodes.at(1) + " refused this node: node 4 is not a member, and its certificate is"
                        + " for 127.0.0.4. Add it by POST /v1/cluster/members");

        var members = nodes.members();
        members.put(new NodeId(4), "127.0.0.4:7172");
        one.setMembers(members);

        nodes.awaitReached(four, 1);
    }

    @Test
    void whoTakesAMembersPlaceHasItsCertificate() {
        nodes.member(1, holder(host(1)));

        nodes.awaitReached(nodes.caller(7_003, Role.MEMBER, holder(host(3))), 1);
    }

    @Test
    @Tag("long")
    void whoIsRemovedIsCutOffThoughItsStreamIsOpen() {
        var one = nodes.member(1, holder(host(1)));
        var three = nodes.caller(3, Role.MEMBER, holder(host(3)));
        nodes.awaitReached(three, 1);

        var members = nodes.members();
        members.remove(new NodeId(3));
        one.setMembers(members);

        awaitBoth("node=1 refused a peer at=127.0.0.1: node 3 is not a member", "node=3 peer=1 at=" + nodes.at(1)
                + " refused this node: node 3 is not a member");
        assertThat(nodes.heard(1).losses()).contains(new NodeId(3));
    }

    @Test
    void whoKnowsNoMembersYetTurnsThemAwayWithoutAWord() {
        nodes.member(1, holder(host(1)));
        var two = holder(host(2));
        var joining = nodes.joining(4, holder(host(4)));
        var caller = nodes.caller(2, 4, two);
        Loopback.await("an attempt", Duration.ofSeconds(30), () -> !log.lines(
                        Level.DEBUG, "node 4 does not know the cluster's members yet")
                .isEmpty());
        // Node 1, which knows the members, refuses node 4 meanwhile, and says so.
        assertThat(log.lines(Level.WARN, "node=4 refused a peer")).isEmpty();

        joining.setMembers(nodes.members());

        nodes.awaitReached(caller, 4);
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRefused() {
        var other = new Authority("theirs");
        nodes.member(1, holder(host(1)));
        nodes.member(2, certified(credentials(other.certificate(host(2)), other, authority)));

        awaitBoth(
                "node=1 refused a peer: a caller presented a certificate for 127.0.0.2 that is not signed by an"
                        + " authority this node trusts. Let the same authority sign",
                "node=2 peer=1 at=" + nodes.at(1) + " refused this node: it does not accept the certificate"
                        + " of this node (certificate_");
    }

    @Test
    void anExpiredCertificateIsWorthNothing() {
        var yesterday = Instant.now().minus(Duration.ofHours(1));
        var problems = new RefusalProblems(nodes.member(1, holder(host(1)))::refusals);
        nodes.member(2, certified(credentials(authority.until(yesterday, host(2)), authority)));

        awaitBoth(
                "node=1 refused a peer: a caller presented a certificate for 127.0.0.2 that expired at "
                        + yesterday.truncatedTo(ChronoUnit.SECONDS) + ". Renew it",
                "node=2 peer=1 at=" + nodes.at(1) + " refused this node: it does not accept the certificate"
                        + " of this node (certificate_");
        var text = "Node 2 runs, but this node refuses it: it presented a certificate for 127.0.0.2 that expired at "
                + yesterday.truncatedTo(ChronoUnit.SECONDS);
        Loopback.await("it is a problem", Duration.ofSeconds(30),
                () -> problems.problems().stream().anyMatch(item -> item.text().equals(text)));
    }

    @Test
    void whoSpeaksNoTlsIsToldSo() {
        nodes.member(1, holder(host(1)));
        nodes.member(2, Security.PLAINTEXT);

        awaitBoth(
                "node=1 refused a peer at=127.0.0.1: it does not use TLS, but this node requires it. Set"
                        + " synod.peer.ssl-bundle there, too",
                "node=2 peer=1 at=" + nodes.at(1) + " refused this node: it accepts only TLS. Set synod.peer.ssl-bundle"
                        + " on this node");
        awaitWarning("node=2 refused a peer at=127.0.0.1: it uses TLS, but this node does not. Set"
                + " synod.peer.ssl-bundle on this node, too");
        assertThat(nodes.heard(1).letters()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /health HTTP/1.1\r\n\r\n", "SSH-2.0-OpenSSH_9.2\r\n"})
    void anotherProgramIsDisconnectedWithoutAdviceAboutTls(String firstWords) throws Exception {
        nodes.member(1, holder(host(1)));
        try (var checker = new Socket(nodes.at(1).host(), nodes.at(1).port())) {
            checker.setSoTimeout(10_000);
            checker.getOutputStream().write(firstWords.getBytes(StandardCharsets.UTF_8));

            assertThat(checker.getInputStream().readAllBytes()).isEmpty();
        }
        assertThat(log.lines(Level.WARN, "")).isEmpty();
    }

    private Security holder(String... hosts) {
        return certified(credentials(authority.certificate(hosts), authority));
    }

    private void awaitBoth(String refusing, String refused) {
        awaitWarning(refusing);
        awaitWarning(refused);
    }

    private void awaitWarning(String line) {
        try {
            Loopback.await("a line", Duration.ofSeconds(30), () -> !log.lines(Level.WARN, line).isEmpty());
        } catch (AssertionError never) {
            throw new AssertionError("no line \"" + line + "\" among " + String.join("\n", log.lines(Level.WARN, ""))
                    + "\n" + String.join("\n", log.lines(Level.DEBUG, "").stream().distinct().toList()), never);
        }
    }
}

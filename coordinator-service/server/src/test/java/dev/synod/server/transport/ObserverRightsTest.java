package dev.synod.server.transport;

import static dev.synod.server.transport.CertifiedNodes.OBSERVER;
import static dev.synod.server.transport.CertifiedNodes.certified;
import static dev.synod.server.transport.CertifiedNodes.host;
import static dev.synod.server.transport.tls.Authority.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AdminAnswer;
import dev.synod.node.port.PeerMessage.AskAdmin;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.tls.Authority;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An observer's certificate must not lead to a member's rights. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class ObserverRightsTest {

    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId NINE = new NodeId(9);
    private static final AskAdmin ADD = new AskAdmin(5, 6, new AdminRequest.Add(NINE, OBSERVER + ":1"));

    private final Authority authority = new Authority("ours");
    private final CapturedLog log = new CapturedLog();
    private final CertifiedNodes nodes = new CertifiedNodes();
    private final TcpTransport one = nodes.member(1, holder(host(1)));

    @AfterEach
    void tearDown() {
        nodes.close();
        log.close();
    }

    static Stream<PeerMessage> adminRequests() {
        return Stream.of(
                ADD,
                new AskAdmin(5, 6, new AdminRequest.Remove(new NodeId(3))),
                new AskAdmin(5, 6, new AdminRequest.Transfer(Optional.empty())),
                new AskAdmin(5, 6, new AdminRequest.Upgrade()),
                new AskAdmin(5, 6, new AdminRequest.Replace(NINE, OBSERVER + ":1", new NodeId(3))),
                new PeerMessage.Relayed(NINE, new NodeId(2), ADD));
    }

    /** With its own host among the members, its certificate would be a member's. */
    @ParameterizedTest
    @MethodSource("adminRequests")
    void itCannotChangeTheClusterAndIsToldWhoCan(PeerMessage request) {
        var observer = nodes.caller(9, Role.OBSERVER, holder(OBSERVER));

        assertThat(isHeard(observer, request)).isFalse();

        Loopback.await("the answer", WITHIN, () -> !nodes.heard(9).letters().isEmpty());
        assertThat(nodes.heard(9).letters().getFirst().message()).isEqualTo(new AdminAnswer(
                5, 6, new AdminDecision.Declined("node 9 is an observer, so it may not change the members, the"
                        + " president or the feature level. Send this request to a voter")));
    }

    @Test
    void itCannotAddItselfAsAJoiningNodeEither() {
        assertThat(isHeard(nodes.caller(9, Role.MEMBER, holder(OBSERVER, host(9))), ADD)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("adminRequests")
    void aMembersCertificateDoesNotHelpIt(PeerMessage request) {
        assertThat(isHeard(nodes.caller(9, Role.OBSERVER, holder(host(2))), request)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("adminRequests")
    void aVoterPassesTheseRequestsOn(PeerMessage request) {
        assertThat(isHeard(nodes.caller(2, Role.MEMBER, holder(host(2))), request)).isTrue();
    }

    /** Its stream stays open for some seconds. It could name the new member's disk, or confirm a ballot for it. */
    @Test
    void itIsNotHeardOnceItsIdIsAMembers() {
        var observer = nodes.caller(9, Role.OBSERVER, holder(OBSERVER));
        nodes.awaitReached(observer, 1);
        var members = nodes.members();
        members.put(NINE, "127.0.0.9:7172");
        one.setMembers(members);

        var question = CertifiedNodes.number(77);
        observer.send(ONE, question);

        Loopback.await("the question", WITHIN, () -> nodes.heard(1).has(question)
                || !log.lines(Level.WARN, "peer=9 has the id of a member").isEmpty());
        assertThat(nodes.heard(1).has(question)).isFalse();
    }

    @Test
    void onlyAMembersRequestToLearnIsVerified() {
        var levels = new SupportedLevels(1, new TreeMap<>());
        var follow = new PeerMessage.Follow(Slot.ZERO, Optional.empty(), Optional.of(new DiskId(9)), levels, 0,
                Optional.empty(), false);

        assertThat(isHeard(nodes.caller(9, Role.MEMBER, holder(OBSERVER, host(9))), follow)).isFalse();
        assertThat(nodes.heard(1).has(follow.unverified())).isTrue();

        assertThat(isHeard(nodes.caller(2, Role.MEMBER, holder(host(2))), follow)).isTrue();
    }

    /** The node takes a new member for one before the transport does. It believes what a member passes on. */
    @Test
    void itCannotPassOnARequestInTheNameOfAnother() {
        var observer = nodes.caller(9, Role.OBSERVER, holder(OBSERVER));
        var question = new PeerMessage.AskPosition(5, 6, List.of(), Optional.empty());

        assertThat(isHeard(observer, new PeerMessage.Relayed(new NodeId(2), ONE, question))).isFalse();
        assertThat(isHeard(observer, new PeerMessage.Relayed(NINE, new NodeId(2), question))).isTrue();
    }

    private boolean isHeard(TcpTransport sender, PeerMessage message) {
        nodes.awaitReached(sender, 1);
        var after = CertifiedNodes.number(1_000_000 + nodes.heard(1).letters().size());
        sender.send(ONE, message);
        sender.send(ONE, after);
        Loopback.await("the question after it", WITHIN, () -> nodes.heard(1).has(after));
        return nodes.heard(1).has(message);
    }

    private Security holder(String... hosts) {
        return certified(credentials(authority.certificate(hosts), authority));
    }
}

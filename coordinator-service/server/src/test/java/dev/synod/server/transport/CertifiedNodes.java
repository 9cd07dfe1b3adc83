package dev.synod.server.transport;

import dev.synod.node.TransportContract.Heard;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.tls.Certificates;
import dev.synod.server.transport.tls.Credentials;
import dev.synod.testreport.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Members 1 to 3, each at an address of its own, 127.0.0.1 to 127.0.0.3, and other nodes. */
final class CertifiedNodes implements AutoCloseable {

    static final String OBSERVER = "synod-observer";

    private final SortedMap<NodeId, PeerAddress> addresses = new TreeMap<>();
    private final Map<Integer, Heard> inboxes = new HashMap<>();
    private final List<TcpTransport> running = new ArrayList<>();

    CertifiedNodes() {
        for (int node = 1; node <= 3; node++) {
            addresses.put(new NodeId(node), new PeerAddress(host(node), Ports.free()));
        }
    }

    static String host(int node) {
        return "127.0.0." + node;
    }

    static Security certified(Credentials credentials) {
        return new Certified(new Certificates(credentials), OBSERVER);
    }

    /** Starts a member, which calls the others and knows that these are the members. */
    TcpTransport member(int node, Security security) {
        Map<NodeId, PeerAddress> peers = new TreeMap<>(addresses);
        peers.remove(new NodeId(node));
        var member = start(new TransportSettings(
                "test", new NodeId(node), Role.MEMBER, 0, Optional.of(at(node)), peers, security));
        member.setMembers(members());
        return member;
    }

    /** Starts somebody who calls the first member, and whom nobody calls. */
    TcpTransport caller(int node, Role role, Security security) {
        return caller(new NodeId(node), role, 1, security);
    }

    /** Starts a member that calls only one node. */
    TcpTransport caller(int node, int called, Security security) {
        return caller(new NodeId(node), Role.MEMBER, called, security);
    }

    private TcpTransport caller(NodeId node, Role role, int called, Security security) {
        return start(new TransportSettings(
                "test", node, role, 0, Optional.empty(), Map.of(new NodeId(called), at(called)), security));
    }

    /** Starts a node that has heard of the first member, and that nobody has heard of. */
    TcpTransport joining(int node, Security security) {
        var own = new PeerAddress(host(node), Ports.free());
        var first = Map.of(new NodeId(1), at(1));
        var joining = start(new TransportSettings(
                "test", new NodeId(node), Role.MEMBER, 0, Optional.of(own), first, security));
        addresses.put(new NodeId(node), own);
        return joining;
    }

    private TcpTransport start(TransportSettings settings) {
        var transport = new TcpTransport(settings);
        running.add(transport);
        transport.start(heard(settings.self().number()));
        return transport;
    }

    /** As a configuration has them. */
    SortedMap<NodeId, String> members() {
        var members = new TreeMap<NodeId, String>();
        addresses.forEach((node, address) -> members.put(node, address.toString()));
        return members;
    }

    PeerAddress at(int node) {
        return Optional.ofNullable(addresses.get(new NodeId(node))).orElseThrow();
    }

    Heard heard(int node) {
        return inboxes.computeIfAbsent(node, each -> new Heard());
    }

    /** Sends until a message has arrived. */
    void awaitReached(TcpTransport from, int to) {
        var message = number(heard(to).letters().size());
        Loopback.await("node " + to + " to hear", Duration.ofSeconds(30), () -> {
            from.send(new NodeId(to), message);
            return heard(to).has(message);
        });
    }

    static PeerMessage number(long number) {
        return new PeerMessage.Consensus(new Message.CatchUp(new Slot(number)));
    }

    @Override
    public void close() {
        running.forEach(TcpTransport::close);
    }
}

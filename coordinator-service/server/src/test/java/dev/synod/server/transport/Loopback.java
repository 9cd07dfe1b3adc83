package dev.synod.server.transport;

import static java.util.Objects.requireNonNull;

import dev.synod.node.TransportContract;
import dev.synod.node.port.Transport;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Nodes 1 to 3 on free ports of this machine. */
final class Loopback implements TransportContract.Network {

    static final String HOST = "127.0.0.1";

    private final Map<NodeId, PeerAddress> addresses = new TreeMap<>();
    private final Map<NodeId, TcpTransport> running = new HashMap<>();

    Loopback() {
        for (int node = 1; node <= 3; node++) {
            addresses.put(new NodeId(node), new PeerAddress(HOST, Ports.free()));
        }
    }

    PeerAddress at(NodeId node) {
        return requireNonNull(addresses.get(node));
    }

    @Override
    public String address(NodeId node) {
        return at(node).toString();
    }

    TransportSettings settings(NodeId self, String cluster) {
        Map<NodeId, PeerAddress> peers = new TreeMap<>(addresses);
        peers.remove(self);
        return new TransportSettings(
                cluster, self, at(self), peers, Security.PLAINTEXT);
    }

    /** As of a node that knows of nobody yet. */
    TransportSettings alone(NodeId self) {
        return new TransportSettings("test", self, at(self), Map.of(), Security.PLAINTEXT);
    }

    TcpTransport start(TransportSettings settings, Transport.Inbox inbox) {
        TcpTransport transport = new TcpTransport(settings);
        running.put(settings.self(), transport);
        transport.start(inbox);
        return transport;
    }

    @Override
    public TcpTransport join(NodeId node, Transport.Inbox inbox) {
        return start(settings(node, "test"), inbox);
    }

    @Override
    public TcpTransport visit(NodeId node, Transport.Inbox inbox) {
        return start(
                new TransportSettings(
                        "test", node, Role.OBSERVER, 0, Optional.empty(), Map.of(), Security.PLAINTEXT),
                inbox);
    }

    @Override
    public void crash(NodeId node) {
        requireNonNull(running.remove(node)).close();
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofSeconds(20), condition);
    }

    static Duration await(String what, Duration atMost, BooleanSupplier condition) {
        long start = System.nanoTime();
        Await.until(what, atMost, condition::getAsBoolean);
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Override
    public void close() {
        running.values().forEach(TcpTransport::close);
    }
}

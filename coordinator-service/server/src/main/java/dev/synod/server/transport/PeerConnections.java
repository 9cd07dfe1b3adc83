package dev.synod.server.transport;

import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The connections to all peers that this node connects to. The set of peers may change. Any thread may call this class.
 */
final class PeerConnections {

    private final TransportContext transport;
    private final Map<NodeId, PeerConnection> connections = new ConcurrentHashMap<>();
    private boolean started;
    private boolean ended;

    PeerConnections(TransportContext transport) {
        this.transport = transport;
    }

    /** Connects to exactly these nodes from now on. Connections whose address is unchanged stay open. */
    synchronized void call(Map<NodeId, PeerAddress> nodes) {
        if (ended) {
            return;
        }
        new TreeMap<>(connections).forEach((node, connection) -> {
            if (!connection.address().equals(nodes.get(node))) {
                connections.remove(node);
                transport.soon(connection::leave);
            }
        });
        nodes.forEach((node, address) -> connections.computeIfAbsent(node, peer -> begin(peer, address)));
    }

    private PeerConnection begin(NodeId node, PeerAddress address) {
        PeerConnection connection = new PeerConnection(transport, node, address);
        if (started) {
            transport.soon(connection::connect);
        }
        return connection;
    }

    /** Replaces each connection by one with the newest certificates. Call this on the event loop. */
    void renew() {
        connections.values().forEach(PeerConnection::renewed);
    }

    /** Starts to connect. */
    synchronized void start() {
        started = true;
        connections.values().forEach(connection -> transport.soon(connection::connect));
    }

    /** Sends the message if there is an open connection to that node. Otherwise returns false. */
    boolean send(NodeId to, PeerMessage message) {
        PeerConnection connection = connections.get(to);
        if (connection == null || !connection.isOpen()) {
            return false;
        }
        connection.send(message);
        return true;
    }

    boolean isOpen(NodeId to) {
        PeerConnection connection = connections.get(to);
        return connection != null && connection.isOpen();
    }

    /** Any thread may call this. */
    long queuedDecreeBytes(NodeId to) {
        PeerConnection connection = connections.get(to);
        return connection == null ? 0 : connection.queuedDecreeBytes();
    }

    /** See {@link TcpTransport#refusals}. */
    SortedMap<NodeId, String> refusals() {
        var refusals = new TreeMap<NodeId, String>();
        connections.forEach((peer, connection) -> connection.lastRefusal().ifPresent(why -> refusals.put(peer, why)));
        return refusals;
    }

    /** See {@link TcpTransport#unstablePeers}. */
    List<NodeId> unstablePeers() {
        return peers(PeerConnection::isUnstable);
    }

    /** See {@link TcpTransport#unreached}. */
    List<NodeId> unreached() {
        return peers(PeerConnection::isUnreached);
    }

    private List<NodeId> peers(Predicate<PeerConnection> which) {
        return connections.entrySet().stream()
                .filter(entry -> which.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Closes all connections for good. Call this on the event loop. */
    synchronized void close() {
        ended = true;
        connections.values().forEach(PeerConnection::close);
    }
}

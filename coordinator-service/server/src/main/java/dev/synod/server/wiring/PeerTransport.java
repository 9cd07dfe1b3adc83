package dev.synod.server.wiring;

import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Transport;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TcpTransport;
import dev.synod.server.transport.TransportSettings;
import dev.synod.server.transport.TransportSettings.Security;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** The connections to other nodes, if there can be any. A cluster of one opens no port for them. */
final class PeerTransport implements Transport, AutoCloseable {

    private final Optional<TcpTransport> tcp;

    PeerTransport(NodeConfiguration plan, Security security, String release) {
        tcp = plan.hasPeers() ? Optional.of(new TcpTransport(settings(plan, security, release))) : Optional.empty();
    }

    private static TransportSettings settings(NodeConfiguration plan, Security security, String release) {
        var role =
                switch (plan.role()) {
                    case VOTER -> TransportSettings.Role.MEMBER;
                    case OBSERVER -> TransportSettings.Role.OBSERVER;
                };
        return new TransportSettings(
                plan.clusterId(),
                plan.self(),
                role,
                0,
                plan.peers(),
                plan.members().peersOf(plan.self()),
                security,
                new NodeRelease(release, plan.settings().level()));
    }

    void open(Inbox inbox) {
        tcp.ifPresent(transport -> transport.start(inbox));
    }

    @Override
    public void send(NodeId to, PeerMessage message) {
        tcp.ifPresent(transport -> transport.send(to, message));
    }

    @Override
    public long queuedDecreeBytes(NodeId to) {
        return tcp.map(transport -> transport.queuedDecreeBytes(to)).orElse(0L);
    }

    @Override
    public void flush() {
        tcp.ifPresent(TcpTransport::flush);
    }

    /** See {@link TcpTransport#executor}. */
    Optional<Executor> executor() {
        return tcp.map(TcpTransport::executor);
    }

    @Override
    public void connectTo(SortedMap<NodeId, String> nodes) {
        tcp.ifPresent(transport -> transport.connectTo(nodes));
    }

    @Override
    public void setDisks(KnownDisks disks) {
        tcp.ifPresent(transport -> transport.setDisks(disks));
    }

    @Override
    public void setFounding(long fingerprint) {
        tcp.ifPresent(transport -> transport.setFounding(fingerprint));
    }

    @Override
    public void setLevel(int inForce) {
        tcp.ifPresent(transport -> transport.setLevel(inForce));
    }

    @Override
    public Optional<Set<NodeId>> reachedBy() {
        return tcp.flatMap(TcpTransport::reachedBy);
    }

    /** See {@link TcpTransport#requireCallers}. */
    void requireCallers() {
        tcp.ifPresent(TcpTransport::requireCallers);
    }

    List<NodeId> unreached() {
        return tcp.map(TcpTransport::unreached).orElseGet(List::of);
    }

    boolean isConnected(NodeId member) {
        return tcp.filter(transport -> transport.isConnected(member)).isPresent();
    }

    List<NodeId> duplicates() {
        return tcp.map(TcpTransport::duplicates).orElseGet(List::of);
    }

    List<NodeId> unstablePeers() {
        return tcp.map(TcpTransport::unstablePeers).orElseGet(List::of);
    }

    SortedMap<NodeId, String> refusals() {
        return tcp.map(TcpTransport::refusals).orElseGet(TreeMap::new);
    }

    SortedMap<NodeId, NodeRelease> releases() {
        return tcp.map(TcpTransport::releases).orElseGet(TreeMap::new);
    }

    @Override
    public void setMembers(SortedMap<NodeId, String> members) {
        tcp.ifPresent(transport -> transport.setMembers(members));
    }

    @Override
    public void close() {
        tcp.ifPresent(TcpTransport::close);
    }
}

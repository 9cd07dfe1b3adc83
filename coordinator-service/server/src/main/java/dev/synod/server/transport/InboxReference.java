package dev.synod.server.transport;

import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Transport;
import dev.synod.paxos.NodeId;
import java.util.Optional;

/** Passes messages to the node's inbox while the transport is open, and drops them afterwards. */
final class InboxReference implements Transport.Inbox {

    private volatile Optional<Transport.Inbox> inbox = Optional.empty();

    void open(Transport.Inbox to) {
        inbox = Optional.of(to);
    }

    void close() {
        inbox = Optional.empty();
    }

    @Override
    public void received(NodeId from, PeerMessage message) {
        inbox.ifPresent(open -> open.received(from, message));
    }

    @Override
    public void levelNeeded(int level) {
        inbox.ifPresent(open -> open.levelNeeded(level));
    }

    @Override
    public void replaced(NodeId expected, NodeId found) {
        inbox.ifPresent(open -> open.replaced(expected, found));
    }

    @Override
    public void connectionLost(NodeId peer) {
        inbox.ifPresent(open -> open.connectionLost(peer));
    }
}

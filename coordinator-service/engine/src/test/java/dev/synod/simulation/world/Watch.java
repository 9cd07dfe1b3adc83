package dev.synod.simulation.world;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;

/** Observes what happens at the ports of the nodes. May throw if a law is broken. */
public interface Watch {

    /** A node began a life with what its disk remembers. */
    default void started(NodeId node, int life, List<Persist> memory) {}

    /** From its next start on, a node runs a release that supports this feature level. */
    default void installed(NodeId node, int level) {}

    /** A machine that is down has got a new, empty disk. */
    default void diskReplaced(NodeId node) {}

    /** Written, not durable yet. */
    default void appended(NodeId node, Persist record) {}

    /** Durable from now on, whatever comes. In the order of the journal. */
    default void durable(NodeId node, Persist record) {}

    /**
     * The journal was compacted: from now on nothing is durable but a snapshot and these records.
     *
     * @param snapshot what is durable of it
     */
    default void compacted(NodeId node, Slot through, Optional<Snapshot> snapshot, List<Persist> memory) {}

    /** A message leaves a node; what the network makes of it is another matter. */
    default void sent(NodeId from, NodeId to, PeerMessage message) {}

    default void delivered(NodeId from, NodeId to, PeerMessage message) {}

    default void turned(NodeId node, NodeStatus status) {}

    /** In one turn, a node waited for its disk so often after a heartbeat was over. */
    default void waited(NodeId node, int times) {}

    default void crashed(NodeId node, String where) {}
}

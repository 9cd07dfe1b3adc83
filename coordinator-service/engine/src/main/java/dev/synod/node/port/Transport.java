package dev.synod.node.port;

import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Sends messages to other nodes. It may drop, delay, duplicate and reorder them, and never blocks the caller.
 *
 * <p>If a queue is full, it drops its oldest message. The transport itself never repeats a message.
 */
public interface Transport {

    /**
     * Sends a message to a node, over the connection that {@link #connectTo} opened, or else over one that the other
     * node opened. Drops the message if there is neither.
     */
    void send(NodeId to, PeerMessage message);

    /**
     * How many bytes of chosen decrees still wait in this node for the link to a peer. The peer may ask for them again,
     * because it cannot tell a slow link from a loss. Copies would then push the first ones out of the queue.
     * If the queue also limits the number of its messages, a small one counts as more than its size.
     */
    default long queuedDecreeBytes(NodeId to) {
        return 0; // only implementations with a queue have any
    }

    /** Says that the caller now waits for its disk, so the messages so far should not wait for further ones. */
    default void flush() {
        // Only implementations that gather messages need it.
    }

    /**
     * Keeps connections to these nodes from now on, and closes those to others. Addresses are {@code host:port}.
     * Connections that other nodes opened stay open.
     */
    default void connectTo(SortedMap<NodeId, String> nodes) {
        // Implementations that reach every node without an address need not do anything.
    }

    /** The members that have connected to this node's address, and still are; empty if the transport cannot tell. */
    default Optional<Set<NodeId>> reachedBy() {
        return Optional.empty(); // implementations without addresses reach every node
    }

    /**
     * Sets the members of the cluster, as far as this node knows them. Addresses are {@code host:port}. Not called
     * before the node knows them.
     */
    default void setMembers(SortedMap<NodeId, String> members) {
        // Only implementations that check the identity of peers need the members.
    }

    /**
     * Sets the fingerprint of this cluster's founding record. Nodes of clusters that were founded apart refuse each
     * other.
     */
    default void setFounding(long fingerprint) {
        // Only implementations that check the identity of peers need it.
    }

    /**
     * Sets the disks of the voters, as far as this node knows them. Nodes that know a voter by different disks refuse
     * each other, also if they have no founding record. An observer that knows only other voters is refused too.
     */
    default void setDisks(KnownDisks disks) {
        // Only implementations that check the identity of peers need them.
    }

    /** Sets the feature level in force. A node whose release lacks it is refused. */
    default void setLevel(int inForce) {
        // Only implementations that check the release of peers need it.
    }

    /** Receives what the transport delivers. Any thread may call it. */
    interface Inbox {

        void received(NodeId from, PeerMessage message);

        /** The connection to a peer was lost. The peer may still be alive. */
        void connectionLost(NodeId peer);

        /** At the address of {@code expected}, another node of its series has answered: {@link NodeId#isOfSeries}. */
        default void replaced(NodeId expected, NodeId found) {
            // Only transports that check the identity of peers call this.
        }

        /** The cluster's feature level, as a peer says that refuses this node or was refused. */
        default void levelNeeded(int level) {
            // Only transports that check the release of peers call this.
        }
    }
}

package dev.synod.node.port;

import dev.synod.paxos.NodeId;
import java.util.Optional;

/** A request to change the cluster itself. The president decides on it. */
public sealed interface AdminRequest {

    /** Adds {@code node} to the cluster. It votes once it has caught up. */
    record Add(NodeId node, String address) implements AdminRequest {}

    /** Removes {@code node} from the cluster. */
    record Remove(NodeId node) implements AdminRequest {}

    /** Replaces {@code replaced}, which lost its data, with {@code node}. */
    record Replace(NodeId node, String address, NodeId replaced) implements AdminRequest {}

    /** Hands the presidency over to {@code to}, or else to the most advanced voter. */
    record Transfer(Optional<NodeId> to) implements AdminRequest {}

    /** Finishes an upgrade: raises the feature level to the highest that all voters support. */
    record Upgrade() implements AdminRequest {}
}

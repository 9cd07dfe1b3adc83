package dev.synod.service;

import dev.synod.api.Cluster;
import dev.synod.node.port.NodeRelease;
import dev.synod.paxos.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What an instance knows about the cluster besides its node's status.
 *
 * @param addresses of nodes, for connections between nodes; the ledger has the addresses of later members
 * @param door whether this instance can connect to other nodes
 * @param addressCheck throws an {@link IllegalArgumentException} for an address to which no node would connect
 * @param releases the releases of this node and of the nodes that are connected to it
 * @param database the database that orders the commands, if there are no nodes
 */
public record ClusterSettings(
        String clusterId,
        SortedMap<NodeId, String> addresses,
        Door door,
        Consumer<String> addressCheck,
        Supplier<SortedMap<NodeId, NodeRelease>> releases,
        Optional<Supplier<Cluster.Database>> database) {

    public ClusterSettings {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /** Those of a node. */
    public ClusterSettings(
            String clusterId,
            SortedMap<NodeId, String> addresses,
            Door door,
            Consumer<String> addressCheck,
            Supplier<SortedMap<NodeId, NodeRelease>> releases) {
        this(clusterId, addresses, door, addressCheck, releases, Optional.empty());
    }

    /** Whether an instance can connect to other nodes. */
    public enum Door {
        OPEN,
        /** A cluster of one that does not listen to other nodes. */
        NONE
    }
}

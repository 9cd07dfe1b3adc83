package dev.synod.node.port;

import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A coordinator that is a node of a cluster. */
public interface ClusterNode extends Coordinator, ClusterAdministration {

    /**
     * Hands the presidency over to {@code to}, or else to the most advanced peer. Completes with true when this node
     * does not preside any more, and with false if the time limit is over first.
     */
    CompletableFuture<Boolean> handOver(Optional<NodeId> to, Duration within);
}

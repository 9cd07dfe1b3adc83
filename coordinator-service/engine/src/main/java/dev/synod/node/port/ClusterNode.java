package dev.synod.node.port;

import dev.synod.coordination.name.Position;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A coordinator that is a node of a cluster: what it knows of the cluster, and how the cluster is changed. */
public interface ClusterNode extends Coordinator {

    /** Asks the president to change the cluster itself. Repeats the request until the president decides. */
    CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within);

    /**
     * Founds the cluster without these members, which have never started. Only this node can decide it, and only if it
     * founds the cluster.
     */
    CompletableFuture<AdminDecision> found(Set<NodeId> without);

    /** The status of the node after the last turn of its loop. */
    NodeStatus status();

    @Override
    default Position applied() {
        return new Position(status().appliedThrough().number());
    }

    /**
     * Hands the presidency over to {@code to}, or else to the most advanced peer. Completes with true when this node
     * does not preside any more, and with false if the time limit is over first.
     */
    CompletableFuture<Boolean> handOver(Optional<NodeId> to, Duration within);
}

package dev.synod.node.port;

import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What operators ask of a cluster itself, and not of its state. Any thread may call it. */
public interface ClusterAdministration {

    /** Asks the president to change the cluster itself. Repeats the request until the president decides. */
    CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within);

    /**
     * Founds the cluster without these members, which have never started. Only this node can decide it, and only if it
     * founds the cluster.
     */
    CompletableFuture<AdminDecision> found(Set<NodeId> without);

    /** The status of the node after the last turn of its loop. */
    NodeStatus status();

    /** See {@link Coordinator#snapshot}. */
    CompletableFuture<Snapshot> snapshot();
}

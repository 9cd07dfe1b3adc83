package dev.synod.sharedlog;

import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Answers the endpoints of the cluster for a replica: it has a state, but no members and no president. */
public record SharedLogAdministration(Replica replica) implements ClusterAdministration {

    public static final NodeId SELF = new NodeId(1);

    private static final AdminDecision NO_CLUSTER = new AdminDecision.Declined("this instance serves a database, and"
            + " there are no nodes. An application raises the feature level, with synod.client.database.level. To move"
            + " to a cluster, see synod snapshot --help");

    @Override
    public CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within) {
        return CompletableFuture.completedFuture(new Answer.Done<>(NO_CLUSTER, replica.applied()));
    }

    @Override
    public CompletableFuture<AdminDecision> found(Set<NodeId> without) {
        return CompletableFuture.completedFuture(NO_CLUSTER);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return replica.snapshot();
    }

    /** Only its positions, its level and its memory mean something. */
    @Override
    public NodeStatus status() {
        var log = replica.standing();
        var applied = new Slot(log.applied().number());
        var alone = Configuration.founding(new TreeMap<>(Map.of(SELF, "database"))).raisedTo(log.level());
        return new NodeStatus(
                SELF,
                NodeStatus.Role.OBSERVING,
                Optional.empty(),
                Ballot.ZERO,
                applied,
                applied,
                applied,
                log.obstacle().isEmpty(),
                new NodeStatus.Membership(alone, alone, false, true, Optional.empty(), log.obstacle(), false),
                new NodeStatus.Storage(
                        Slot.ZERO, Slot.ZERO, 0, false, false, false, false, Duration.ZERO, log.memory()),
                List.of(),
                0,
                0,
                0,
                0);
    }
}

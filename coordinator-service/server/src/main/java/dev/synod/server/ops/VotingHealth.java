package dev.synod.server.ops;

import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports whether this node votes now. A node with a full or new disk is ready, since it serves clients. But a drain
 * that stops nodes one by one must not count it, or the cluster loses its majority.
 *
 * <p>After its start, a follower counts only when it has met the other voters. Nodes 3 and 2 may restart at new
 * addresses and follow node 1, while the name service still gives each the other's old address. If node 1 stopped then,
 * they would be no majority.
 */
public final class VotingHealth implements HealthIndicator {

    /** Kubernetes' name service keeps an answer for 30 s. A voter that is missing for longer is down. */
    private static final Duration TO_MEET = Duration.ofSeconds(40);

    private final Supplier<NodeStatus> node;
    private final Predicate<NodeId> connected;
    private final NodeClock clock;
    private final long started;
    private volatile boolean counts;

    /** @param connected whether this node has a connection with a peer, whichever of them has opened it */
    public VotingHealth(Supplier<NodeStatus> node, Predicate<NodeId> connected, NodeClock clock) {
        this.node = node;
        this.connected = connected;
        this.clock = clock;
        started = clock.nanos();
    }

    @Override
    public Health health() {
        var status = node.get();
        var membership = status.membership();
        boolean votes = membership.voting()
                && membership.configuration().isVoter(status.self())
                && !status.storage().diskFull();
        if (votes && mayCount(status)) {
            counts = true; // the next voter that stops must not take this one out too
        }
        return (votes && counts ? Health.up() : Health.outOfService()).build();
    }

    /** A president does not wait: a cluster that starts without one of its voters must have a node for its clients. */
    private boolean mayCount(NodeStatus status) {
        var cluster = status.membership().configuration();
        return status.role() == NodeStatus.Role.PRESIDING
                || clock.nanos() - started > TO_MEET.toNanos()
                || cluster.members().keySet().stream()
                        .filter(member -> cluster.isVoter(member) && !member.equals(status.self()))
                        .allMatch(connected);
    }
}

package dev.synod.server.ops;

import dev.synod.node.port.NodeStatus;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports whether this node votes now. A node with a full or new disk is ready, since it serves clients. But a drain
 * that stops nodes one by one must not count it, or the cluster loses its majority.
 */
public record VotingHealth(Supplier<NodeStatus> node) implements HealthIndicator {

    @Override
    public Health health() {
        var status = node.get();
        var membership = status.membership();
        boolean votes = membership.voting()
                && membership.configuration().isVoter(status.self())
                && !status.storage().diskFull();
        return (votes ? Health.up() : Health.outOfService()).build();
    }
}

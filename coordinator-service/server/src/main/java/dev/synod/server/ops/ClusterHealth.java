package dev.synod.server.ops;

import dev.synod.node.port.NodeStatus;
import dev.synod.service.explanation.NodeProblems;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Readiness: this node hears a president and has applied what it announced. Without a quorum, no node is ready. */
public final class ClusterHealth implements HealthIndicator {

    private final Supplier<NodeStatus> node;

    public ClusterHealth(Supplier<NodeStatus> node) {
        this.node = node;
    }

    @Override
    public Health health() {
        var status = node.get();
        var health = status.ready() ? Health.up() : Health.outOfService();
        status.president().ifPresent(president -> health.withDetail("president", president.number()));
        status.membership().source().ifPresent(source -> health.withDetail("source", source.number()));
        status.membership().obstacle().ifPresent(why -> health.withDetail("obstacle", why));
        if (status.storage().stalled()) {
            health.withDetail("obstacle", NodeProblems.stalled(status.self()).text());
        }
        return health.withDetail("ballot", status.ballot().toString())
                .withDetail("chosenThrough", status.chosenThrough().number())
                .withDetail("appliedThrough", status.appliedThrough().number())
                .withDetail("role", status.membership().voting() ? "voter" : "observer")
                .withDetail("members", status.membership().configuration().members().size())
                .withDetail("observers", status.readers())
                .build();
    }
}

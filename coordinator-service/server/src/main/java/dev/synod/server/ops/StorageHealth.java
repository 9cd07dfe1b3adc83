package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.node.port.NodeStatus;
import dev.synod.service.ProblemService;
import dev.synod.service.explanation.NodeProblems;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports whether this node can store its journal. With a full disk or a damaged journal it does not vote. */
public final class StorageHealth implements HealthIndicator, ProblemService.Source {

    private final Supplier<NodeStatus> node;
    private final Optional<String> damage;

    /** @param damage what was damaged at the start, and what to do; empty if nothing was */
    public StorageHealth(Supplier<NodeStatus> node, Optional<String> damage) {
        this.node = node;
        this.damage = damage;
    }

    @Override
    public Health health() {
        var status = node.get();
        var keeping = status.storage();
        var health = health(keeping);
        return health.withDetail("firstRetained", keeping.firstRetained().number())
                .withDetail("lastSnapshot", keeping.lastSnapshot().number())
                .withDetail("slow", keeping.slow())
                .build();
    }

    /** Without a full disk, which the node itself reports. */
    @Override
    public List<Item> problems() {
        return damage.stream()
                .map(what -> new Item("journal-damaged", Severity.error, what, Optional.empty(), Optional.empty()))
                .toList();
    }

    private Health.Builder health(NodeStatus.Storage keeping) {
        if (damage.isPresent()) {
            return Health.down().withDetail("reason", "journal-damaged").withDetail("sentence", damage.get());
        }
        if (keeping.diskFull()) {
            return Health.up() // it serves its clients, as an observer does
                    .withDetail("reason", "disk-full")
                    .withDetail(
                            "sentence",
                            "The disk has no room, so this node does not vote, or cannot catch up. Nothing is lost. "
                                    + NodeProblems.FREE_SPACE);
        }
        return Health.up();
    }
}

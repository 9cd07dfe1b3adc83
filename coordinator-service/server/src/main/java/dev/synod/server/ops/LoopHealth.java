package dev.synod.server.ops;

import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodeStatus;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Liveness: the node's loop runs. A missing quorum does not count, since a restart of this node would not bring back
 * its peers.
 */
public final class LoopHealth implements HealthIndicator {

    /**
     * Far above one turn of a loaded node with a slow disk: a restart because of a short stall would only make it
     * worse.
     */
    private static final Duration BOUND = Duration.ofSeconds(10);

    private final Supplier<NodeStatus> node;
    private final BooleanSupplier alive;
    private final NodeClock clock;

    /**
     * @param alive whether the loop's thread runs
     * @param clock the clock with which the node records its turns
     */
    public LoopHealth(Supplier<NodeStatus> node, BooleanSupplier alive, NodeClock clock) {
        this.node = node;
        this.alive = alive;
        this.clock = clock;
    }

    @Override
    public Health health() {
        var since = Duration.ofNanos(clock.nanos() - node.get().lastTurnNanos());
        var health = alive.getAsBoolean() && since.compareTo(BOUND) < 0 ? Health.up() : Health.down();
        return health.withDetail("lastTurnMillis", since.toMillis()).build();
    }
}

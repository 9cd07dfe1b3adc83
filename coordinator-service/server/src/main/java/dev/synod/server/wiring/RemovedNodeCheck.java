package dev.synod.server.wiring;

import dev.synod.node.port.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node that was removed from the cluster, or whose disk was replaced, if {@code synod.node.on-damage=replace}.
 * Its id cannot be used again. So it leaves a note in its data directory, and the next start there uses a new id, which
 * can be added as a member.
 */
final class RemovedNodeCheck {

    private static final Logger LOG = LoggerFactory.getLogger(RemovedNodeCheck.class);
    private static final String NOTE = "removed";

    private final NodeConfiguration plan;
    private final Supplier<NodeStatus> node;
    private final Runnable end;
    private boolean noted;

    /** @param end ends the process */
    RemovedNodeCheck(NodeConfiguration plan, Supplier<NodeStatus> node, Runnable end) {
        this.plan = plan;
        this.node = node;
        this.end = end;
    }

    /** Whether the last node in that directory noted that it was removed. */
    static boolean isNotedIn(Path directory) {
        return Files.exists(directory.resolve(NOTE));
    }

    /** Ends the process if the node was removed, and the others go on without it. */
    void look() {
        if (noted || !canComeBack() || !mayLeave(node.get())) {
            return;
        }
        noted = true;
        try {
            Files.writeString(plan.directory().resolve(NOTE), "node=" + plan.self() + '\n');
        } catch (IOException noRoom) {
            LOG.warn("node={} was removed, and cannot note that in {}: {}", plan.self(), plan.directory(), noRoom);
            return; // It continues as an observer.
        }
        LOG.warn(
                "node={} cannot vote under this id any more and leaves; its next start is under a new id", plan.self());
        // In another thread: closing the instance waits for this one.
        Thread.ofPlatform().name("synod-removal").start(end);
    }

    private boolean canComeBack() {
        return plan.role() == NodeConfiguration.Role.VOTER
                && plan.onDamage() == DamagePolicy.REPLACE
                && plan.database().isEmpty()
                && !plan.isAlone();
    }

    /**
     * A removed node may be the only one that knows that the change is in force. If it left then, the others would need
     * a majority of the old voters without it, and would stop if one more of those is down.
     */
    private boolean mayLeave(NodeStatus status) {
        boolean isRemoved = status.membership().governing().removed().contains(plan.self());
        boolean hearsAnother = status.president().filter(president -> !president.equals(plan.self())).isPresent();
        return status.membership().replaced() || (isRemoved && hearsAnother);
    }
}

package dev.synod.simulation.law;

import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.simulation.world.Watch;
import java.util.HashMap;
import java.util.Map;

/** A node may learn what it cannot read, but not apply it. Law: UNDERSTOOD. */
final class LevelChecker implements Watch {

    private final Ledger ledger;
    private final Map<NodeId, Integer> supported = new HashMap<>();
    private final Map<NodeId, Slot> checked = new HashMap<>();

    LevelChecker(Ledger ledger) {
        this.ledger = ledger;
    }

    @Override
    public void installed(NodeId node, int level) {
        supported.put(node, level);
        checked.remove(node);
    }

    @Override
    public void turned(NodeId node, NodeStatus status) {
        Slot applied = status.appliedThrough();
        Slot before = checked.computeIfAbsent(node, any -> applied); // an earlier release may have applied these
        if (applied.isAbove(before)) {
            checked.put(node, applied);
            int needed = ledger.electorates().in(applied).level();
            int own = supported.getOrDefault(node, FeatureLevel.NEWEST);
            Law.UNDERSTOOD.check(
                    needed <= own,
                    () -> "node " + node + " supports level " + own + ", and applied slot " + applied + " of level "
                            + needed);
        }
    }
}

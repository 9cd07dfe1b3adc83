package dev.synod.simulation.client;

import dev.synod.coordination.name.LockName;
import dev.synod.node.port.NodeStatus;
import dev.synod.simulation.history.History;
import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.World;

/**
 * Reads at every node while two of them preside. A stale read is most likely then. But the other clients of a replaced
 * president wait for their commands, and so they hardly ever read there.
 */
public final class StaleReadProbe {

    private static final int NUMBER = 1_001;
    private static final LockName LOCK = new LockName("only-read");

    private final World world;
    private final Door door;

    public StaleReadProbe(World world, History history) {
        this.world = world;
        door = new Door(world, history, NUMBER);
    }

    /** Looks now, and then once in each heartbeat interval. */
    public void watch() {
        long presidents = world.present().stream()
                .flatMap(machine -> machine.standing().stream())
                .filter(status -> status.role() == NodeStatus.Role.PRESIDING)
                .count();
        if (presidents > 1) {
            world.marks().reached(Mark.READ_WITH_TWO_PRESIDENTS);
            // The history checks each answer.
            world.present().forEach(machine -> door.ask(machine, Asking.lock(LOCK, Plan.PATIENCE), reply -> {}));
        }
        world.queue().in(Plan.HEARTBEAT.toNanos(), this::watch);
    }
}

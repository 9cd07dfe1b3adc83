package dev.synod.simulation.client;

import dev.synod.node.port.AdminRequest;
import dev.synod.paxos.FeatureLevel;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.Watch;
import dev.synod.simulation.world.World;

/**
 * An operator who starts machines with the next release, with the old one again, and with the next one after all. In
 * between the operator asks to finish the upgrade.
 */
public final class Upgrader {

    /** The next release supports one level more. Only tests know it. */
    private static final int NEXT = FeatureLevel.NEWEST + 1;

    private static final long TO_RESTART = 40_000_000;

    /** The mean time between two steps of the operator. */
    private static final long STEP = 200_000_000;

    /** The same with slow disks, so that a node has the time to do something before the next restart. */
    private static final long SLOW_STEP = 5_000_000_000L;

    private final World world;
    private final Plan plan;
    private final Operator operator;
    private final Watch watch;
    private final Chance chance;
    private boolean isDone;

    public Upgrader(World world, Plan plan, Operator operator, Watch watch) {
        this.world = world;
        this.plan = plan;
        this.operator = operator;
        this.watch = watch;
        this.chance = world.chance(Chance.Concern.OPERATOR, 1);
        operator.onNewMachine(machine -> {
            if (isDone && plan.isUpgraded()) {
                install(machine, NEXT);
            }
        });
    }

    public void begin() {
        if (plan.isUpgraded()) {
            next();
        }
    }

    private void next() {
        world.queue().in(chance.around(plan.disks() == World.Disks.SLOW ? SLOW_STEP : STEP), () -> {
            if (!isDone) {
                world.counted();
                if (chance.happens(0.4)) {
                    operator.ask(new AdminRequest.Upgrade());
                } else {
                    start(chance.pick(world.present()), chance.happens(0.8) ? NEXT : FeatureLevel.NEWEST);
                }
                next();
            }
        });
    }

    private void start(Machine machine, int level) {
        if (machine.isUp() && machine.level() != level) {
            install(machine, level);
            machine.crash();
            world.queue().in(chance.around(TO_RESTART), machine::start);
        }
    }

    private void install(Machine machine, int level) {
        machine.configure(settings -> settings.withLevel(level));
        watch.installed(machine.id(), level);
    }

    /** All machines get the next release, with which they start when they are repaired. */
    public void end() {
        isDone = true;
        if (plan.isUpgraded()) {
            for (Machine machine : world.present()) {
                if (machine.level() != NEXT) {
                    install(machine, NEXT);
                    machine.crash();
                }
            }
        }
    }
}

package dev.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.MessageLimits;
import dev.synod.simulation.world.CrashPoint.Aim;
import dev.synod.simulation.world.CrashPoint.Place;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.Trouble;
import dev.synod.simulation.world.World;
import dev.synod.testreport.Slow;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The same short run of three nodes, again and again, with the power going at another write each time: chance alone
 * seldom hits the moment between a write and its fsync that matters.
 */
@Execution(ExecutionMode.CONCURRENT) // each run is a world of its own, and no core idles at the end
@Slow("only here does each node crash at each step of a snapshot")
class CrashAtEveryWriteTest {

    private static final int WRITES = 30;
    private static final int SNAPSHOTS = 3;
    private static final long STEPS = 2_000;

    /** A snapshot every few slots. */
    private static final Limits FORGETFUL = new Limits(
            20_000, 512, 64, 20_000, new Ledger(8, 1 << 20, 3), 8, MessageLimits.STANDARD);

    @ParameterizedTest
    @Tag("long")
    @EnumSource(names = {"BEFORE_APPEND", "BEFORE_SYNC", "AFTER_SYNC", "BEFORE_SEND"})
    void noCrashAtAnyWriteBreaksALaw(Place place) {
        everyCrash(place, WRITES, plan -> plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_KEEP", "AFTER_KEEP", "BEFORE_COMPACTION", "AFTER_COMPACTION"})
    void noCrashAroundASnapshotBreaksALaw(Place place) {
        everyCrash(place, 1, plan -> plan.with(FORGETFUL));
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(names = {"BEFORE_KEEP", "AFTER_KEEP", "BEFORE_COMPACTION", "AFTER_COMPACTION"})
    void norAroundALaterOne(Place place) {
        everyCrash(place, SNAPSHOTS, plan -> plan.with(FORGETFUL));
    }

    private static void everyCrash(Place place, int times, UnaryOperator<Plan> changed) {
        for (int node = 0; node < 3; node++) {
            for (int time = 1; time <= times; time++) {
                Aim aim = new Aim(place, Persist.class, time);
                Report report = run(node, aim, changed);
                assertThat(report.failure()).as("node " + (node + 1) + " crashes " + aim + ": " + report).isEmpty();
                assertThat(report.marks().of(Mark.RESTART)).as("node " + (node + 1) + " " + aim).isPositive();
            }
        }
    }

    private static Report run(int node, Aim aim, UnaryOperator<Plan> changed) {
        Plan drawn = changed.apply(Plan.of(1 + aim.count() % 3, Optional.of(3)));
        // An operator could replace the node before it starts again, and then nothing would read what the crash left.
        var company = drawn.company();
        Plan plan = drawn.with(new Plan.Company(Plan.Changes.NONE, company.changesEvery(), company.observers()));
        Simulation.Manner manner =
                Simulation.Manner.of(STEPS).troubledBy((world, same) -> new OneCrash(world, node, aim));
        return new Simulation(plan, manner).run();
    }

    /** Good weather, and one crash. */
    private record OneCrash(World world, int node, Aim aim) implements Trouble {

        @Override
        public void begin() {
            world.whenCrashed(machine -> world.queue().in(100_000_000, machine::start));
            Machine machine = world.machines().get(node);
            machine.crashAt(aim);
        }

        @Override
        public void end() {
            world.repair();
        }
    }
}

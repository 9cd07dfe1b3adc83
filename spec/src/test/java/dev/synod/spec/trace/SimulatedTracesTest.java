package dev.synod.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.TraceWriter;
import dev.synod.paxos.MessageLimits;
import dev.synod.simulation.Simulation;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.Wiring;
import dev.synod.spec.trace.TraceCheck.Verdict;
import dev.synod.testreport.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What production nodes do under faults, in simulated worlds, is a behaviour of MultiPaxos. */
@Slow("only here are runs of the engine held against the specification")
class SimulatedTracesTest {

    private static final Path RUNS = Path.of("target", "traces");
    private static final int SEEDS = 20;

    /** Traces that one start of TLC checks; two such tests run side by side. */
    private static final int AT_ONCE = 5;

    private static final long STEPS = 2_500;
    private static final int ALPHA = 8;

    /** Few slots at once, and few before a snapshot: a trace is cut before it has seen many. */
    private static final NodeSettings.Limits SMALL =
            new NodeSettings.Limits(
                    2_000, 8, ALPHA, 2_000, new NodeSettings.Ledger(20, 1 << 20, 5), 8, MessageLimits.STANDARD);

    /** Nodes as in any simulation, and each step is written down. */
    private static final class Observed implements Wiring {

        private final List<String> lines = new ArrayList<>();

        @Override
        public NodePorts ports(Machine machine, NodePorts honest) {
            return new NodePorts(
                    honest.journal(),
                    honest.transport(),
                    honest.clock(),
                    honest.random(),
                    honest.background(),
                    new TraceWriter(machine.id(), () -> 0, lines::add));
        }
    }

    @Test
    void whatSimulatedNodesDoIsABehaviour() throws IOException, InterruptedException {
        check(1);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> alsoWithMoreSeeds() {
        return IntStream.iterate(1 + AT_ONCE, seed -> seed <= SEEDS, seed -> seed + AT_ONCE)
                .mapToObj(first -> DynamicTest.dynamicTest(
                        "seeds " + first + " to " + (first + AT_ONCE - 1), () -> check(first)));
    }

    @Test
    void withoutItsPromisesARunIsNoBehaviour() throws IOException, InterruptedException {
        var lines = run(1);
        lines.removeIf(line -> line.contains("\"action\":\"Promise\""));
        var verdict = TraceCheck.check(written("seed-1-doctored", lines), RUNS.resolve("seed-1-doctored"));
        assertThat(verdict.refused()).hasValueSatisfying(line -> assertThat(line).contains("\"Preside\""));
    }

    private static void check(int first) throws IOException, InterruptedException {
        var traces = new ArrayList<List<Path>>();
        for (int seed = first; seed < first + AT_ONCE; seed++) {
            traces.add(written("seed-" + seed, run(seed)));
        }
        var verdicts = TraceCheck.checkAll(traces, RUNS.resolve("seeds-from-" + first));
        int steps = verdicts.stream().mapToInt(Verdict::steps).sum();
        long took = verdicts.getFirst().took().toMillis();
        System.out.println("seeds from " + first + " on: " + steps + " steps checked in " + took + " ms");
        assertThat(verdicts).hasSize(AT_ONCE).allSatisfy(verdict -> {
            assertThat(verdict.refused()).as("what TLC said is in %s", verdict.output()).isEmpty();
            assertThat(verdict.steps()).isGreaterThan(400);
        });
    }

    private static List<String> run(long seed) {
        var plan = Plan.of(seed, Optional.of(3)).with(SMALL).with(Plan.Company.STEADY);
        var observed = new Observed();
        var report = new Simulation(plan, Simulation.Manner.of(STEPS).wiredBy(observed)).run();
        assertThat(report.failure()).as(report.toString()).isEmpty();
        var lines = new ArrayList<String>();
        lines.add(TraceWriter.begin(ALPHA, plan.voters()));
        lines.addAll(observed.lines);
        return lines;
    }

    private static List<Path> written(String name, List<String> lines) throws IOException {
        var folder = Files.createDirectories(RUNS.resolve(name));
        return List.of(Files.write(folder.resolve("trace.ndjson"), lines));
    }
}

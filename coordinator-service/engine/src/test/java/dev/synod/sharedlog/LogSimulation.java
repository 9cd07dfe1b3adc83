package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.SessionView;
import dev.synod.coordination.state.StateHash;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.paxos.Founders;
import dev.synod.sharedlog.ReplicaHost.Fate;
import dev.synod.simulation.client.Crowd;
import dev.synod.simulation.client.JobCrowd;
import dev.synod.simulation.history.History;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.law.Electorates;
import dev.synod.simulation.law.Lawbook;
import dev.synod.simulation.verdict.LogVerdict;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.EventQueue;
import dev.synod.simulation.world.Marks;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.Transcript;
import dev.synod.simulation.world.Wiring;
import dev.synod.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One seeded run: the simulation's clients ask three replicas while calls get lost, replicas pause and crash, and the
 * log is truncated. In a run with an even seed, the database also loses commits.
 */
final class LogSimulation {

    private static final long SECOND = 1_000_000_000L;
    private static final long STORM = 15 * SECOND;

    private final EventQueue queue = new EventQueue();
    private final SimulatedLog log = new SimulatedLog(queue);
    private final Marks marks = new Marks();
    private final List<ReplicaHost> hosts = new ArrayList<>();
    private final Plan plan;
    private final World world;
    private final Chance chance;
    private final History history;
    private final Crowd crowd;
    private long awayUntil;
    private long storm = STORM;
    private boolean isClockTrue;

    LogSimulation(long seed) {
        var clocks = hasWrongClocks(seed) ? World.Clocks.WRONG : World.Clocks.WITHIN_BOUND;
        plan = new Plan(seed, 1, 6, clocks, World.Disks.QUICK, Limits.STANDARD, SECOND / 2, Plan.Company.STEADY);
        // The world's one machine never starts.
        var laws = new Lawbook(new Electorates(1, Founders.configuration(plan.voters())), queue, marks);
        var onlookers = new World.Onlookers(Transcript.unread(queue), laws, marks, laws.roll());
        world = new World(plan.scene(Wiring.HONEST), queue, onlookers);
        chance = world.chance(Chance.Concern.FAULTS, 0);
        var settings = ReplicaSettings.STANDARD.withSnapshots(chance.pick(20, 400), Duration.ofMillis(200));
        for (int number = 1; number <= 3; number++) {
            var own = world.chance(Chance.Concern.TURN, number);
            hosts.add(new ReplicaHost(number, new ReplicaHost.Setting(queue, log, settings), own, clocks.rate(own)));
            hosts.getLast().callsEnd(this::fate);
        }
        world.serveBy(hosts);
        history = new History(queue, log, marks);
        crowd = new Crowd(world, history, plan.clients());
    }

    static boolean hasWrongClocks(long seed) {
        return seed % 3 == 0;
    }

    private boolean losesCommits() {
        return plan.seed() % 2 == 0;
    }

    private Fate fate() {
        if (queue.now() < awayUntil) {
            return Fate.REFUSED;
        }
        return queue.now() < storm && chance.happens(0.02) ? chance.pick(Fate.values()) : Fate.ANSWERED;
    }

    private void fault() {
        var host = chance.pick(hosts);
        switch (chance.below(losesCommits() ? 5 : 4)) {
            case 0, 1 -> host.pause(chance.between(0, 3 * SECOND));
            case 2 -> {
                host.crash();
                queue.in(chance.around(SECOND / 4), host::start);
            }
            case 3 -> awayUntil = Math.max(awayUntil, queue.now() + chance.around(SECOND / 4));
            default -> failOver();
        }
        if (queue.now() < storm) {
            queue.in(chance.around(plan.faultsEvery()), this::fault);
        }
    }

    /** The new primary's clock is behind, but by less than the failover takes. A late row does not reach it. */
    private void failOver() {
        if (queue.now() >= awayUntil) {
            awayUntil = queue.now() + SECOND;
            queue.in(SECOND * 6 / 10, () -> {
                log.lose(1 + chance.below(30));
                log.setClockBack(isClockTrue ? 0 : chance.below(SECOND / 4));
            });
        }
    }

    /** Throws an {@link AssertionError} if a law is broken. */
    LogSimulation run() {
        hosts.forEach(ReplicaHost::start);
        crowd.begin();
        queue.in(SECOND, this::fault);
        runUntil(() -> queue.now() > STORM + 5 * SECOND);
        crowd.losesNothing();
        crowd.stop();
        runUntil(() -> crowd.hasStopped() || queue.now() > 4 * STORM);
        assertThat(crowd.hasStopped()).as("all clients have stopped").isTrue();
        long calm = queue.now();
        runUntil(() -> queue.now() > calm + 15 * SECOND);
        var verdict = new LogVerdict(log.steps(), history.operations(), marks);
        if (losesCommits()) {
            verdict.checkDespiteLosses(log::hasLost);
        } else {
            verdict.check(plan.clocks(), crowd.beliefs());
        }
        assertThat(hosts.stream().map(LogSimulation::state).distinct()).as("the replicas' states").hasSize(1);
        assertThat(state(hosts.getFirst()).sessions()).allMatch(open -> isRenewed(open, calm), "is still renewed");
        return this;
    }

    /** The same faults for an application with scheduled jobs. The database's clock is right. */
    LogSimulation runJobs() {
        storm = ScheduledJob.LAST_FIRING;
        isClockTrue = true;
        var jobs = new JobCrowd(world, history);
        hosts.forEach(ReplicaHost::start);
        jobs.begin();
        queue.in(SECOND, this::fault);
        runUntil(() -> queue.now() > storm + 5 * SECOND);
        jobs.calmDown();
        runUntil(() -> jobs.isQuiet() || queue.now() > storm + JobCrowd.CATCHING_UP);
        jobs.stop();
        runUntil(() -> jobs.hasStopped() || queue.now() > storm + JobCrowd.CATCHING_UP);
        assertThat(jobs.hasStopped()).as("the jobs have come to rest").isTrue();
        new LogVerdict(log.steps(), history.operations(), marks).check(jobs.record(), log::wasSilent);
        return this;
    }

    private boolean isRenewed(SessionView session, long since) {
        var renewal = new Operation.Question.Renews(session.id());
        return history.operations().stream()
                .anyMatch(operation -> operation.askedAt() > since && operation.question().equals(renewal));
    }

    private record Seen(long hash, List<SessionView> sessions) {}

    private static Seen state(ReplicaHost host) {
        return ReplicaFixture.value(
                host.replica().readLocally(state -> new Seen(StateHash.of(state), state.sessions("", "", 10))));
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && world.step()) {
            // Each event runs inside step.
        }
    }

    Marks marks() {
        return marks;
    }

    int brokenChains() {
        return hosts.stream().mapToInt(ReplicaHost::brokenChains).sum();
    }

    long lostAnswers() {
        return history.operations().stream()
                .filter(operation -> operation.result().isPresent() && log.hasLost(operation.position()))
                .count();
    }
}

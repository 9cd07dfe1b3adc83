package dev.synod.simulation.verdict;

import dev.synod.coordination.Command;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.Position;
import dev.synod.paxos.Decree;
import dev.synod.simulation.history.Belief;
import dev.synod.simulation.history.JobRecord;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.Operation.Fate;
import dev.synod.simulation.history.Operation.Result;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.world.Marks;
import dev.synod.simulation.world.World.Clocks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The judgement of a run over a log in a database, by the checkers of a cluster's runs. */
public final class LogVerdict {

    /**
     * A position of the log.
     *
     * @param command empty if the state begins after this position
     * @param instant when its row was committed
     */
    public record Step(Position position, Optional<Decree.Payload> command, long instant, long moment) {}

    private final Chronicle chronicle;
    private final List<Operation> operations;
    private final Marks marks;

    public LogVerdict(List<Step> steps, List<Operation> operations, Marks marks) {
        chronicle = Chronicle.of(steps);
        this.operations = operations;
        this.marks = marks;
    }

    /** Judges a run in which the database has kept all that it committed. */
    public void check(Clocks clocks, List<Belief> beliefs) {
        new ReplayChecker(operations).check(chronicle);
        new TokenChecker().check(operations);
        new RunChecker(chronicle).check(operations);
        TogetherChecker.check(operations);
        new CausalChecker(Happenings.of(chronicle, operations, marks), marks).check(operations);
        new EventChecker().check(operations);
        new UnreadChecker(operations, marks).check(chronicle);
        SessionChecker sessions = new SessionChecker(clocks.fastest(), operations, marks);
        Grants grants = Verdict.grants(beliefs);
        chronicle.replay(replayed -> {
            sessions.note(replayed);
            grants.note(replayed);
        });
        if (clocks == Clocks.WITHIN_BOUND) {
            new BeliefChecker(grants).check(beliefs);
        }
        int unknown = new ModelChecker(chronicle, operations, marks).check();
        Law.LINEARIZABLE.check(unknown == 0, () -> unknown + " searches for an order were given up");
    }

    /**
     * Judges a run in which it has lost commits. Each answer follows from the log unless its own position is lost, and
     * the tokens of all grants grow.
     */
    public void checkDespiteLosses(Predicate<Position> isLost) {
        new ReplayChecker(operations.stream()
                        .filter(operation -> operation.fate() != Fate.DONE || !isLost.test(operation.position()))
                        .filter(operation -> !knewOfLostEvents(operation))
                        .toList())
                .check(chronicle);
        new TokenChecker().check(operations.stream().filter(LogVerdict::isGrant).toList());
    }

    /**
     * Judges the firings of scheduled jobs by the commits that the database has kept.
     *
     * @param wasSilent whether it has no row from about this time. No instance has reached it then
     */
    public void check(JobRecord jobs, Predicate<Instant> wasSilent) {
        new JobChecker(chronicle, operations, jobs, wasSilent, marks).check();
    }

    /** The Lamport time in such a command's context is lowered when it is applied. */
    private boolean knewOfLostEvents(Operation operation) {
        return operation.fate() == Fate.DONE
                && operation.question() instanceof Operation.Question.Does(Command.WithContext asked, var knowing)
                && chronicle.at(operation.position()).flatMap(Chronicle.Entry::command).orElse(null)
                        instanceof Command.WithContext applied
                && applied.command().equals(asked.command())
                && applied.context().lamport().time() < asked.context().lamport().time();
    }

    private static boolean isGrant(Operation operation) {
        return operation.result().orElse(null) instanceof Result.Came(Outcome.Held(HoldView hold))
                && hold.state() instanceof HoldView.State.Held held
                && held.token().number() == operation.position().number();
    }
}

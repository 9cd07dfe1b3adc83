package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Marks;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Do replicas keep the laws, whatever becomes of their calls, their processes and their database? */
@Isolated("silences the replicas' log")
class LogSimulationTest {

    private final java.util.logging.Logger log = java.util.logging.Logger.getLogger(Replica.class.getName());

    @BeforeEach
    void silence() {
        log.setUseParentHandlers(false);
    }

    @AfterEach
    void restore() {
        log.setUseParentHandlers(true);
    }

    @Test
    void noLawIsBrokenInSixRunsAndTheyMeetEachFault() {
        var runs = LongStream.rangeClosed(1, 6).mapToObj(LogSimulationTest::run).toList();

        var marks = new Marks();
        runs.forEach(run -> marks.add(run.marks()));
        assertThat(marks.neverReached())
                .doesNotContain(Mark.ANSWER_UNKNOWN, Mark.SESSION_EXPIRED, Mark.GRANTED_AFTER_WAIT);
        assertThat(runs).as("with lost commits").anyMatch(run -> run.lostAnswers() > 0);
        assertThat(runs).as("with a truncation").anyMatch(run -> run.lostAnswers() == 0 && run.brokenChains() > 0);
    }

    @Test
    @Tag("long")
    void norInThirtyMore() {
        LongStream.rangeClosed(7, 36).forEach(LogSimulationTest::run);
    }

    @Test
    void eachFiringIsRunOrShownAlsoIfCommitsAreLost() {
        var runs = LongStream.rangeClosed(1, 2).mapToObj(seed -> run(seed, LogSimulation::runJobs)).toList();

        assertThat(runs).as("with lost commits").anyMatch(run -> run.lostAnswers() > 0);
    }

    @Test
    @Tag("long")
    void andSoInFortyMoreRuns() {
        LongStream.rangeClosed(3, 62)
                .filter(seed -> !LogSimulation.hasWrongClocks(seed))
                .forEach(seed -> run(seed, LogSimulation::runJobs));
    }

    private static LogSimulation run(long seed) {
        return run(seed, LogSimulation::run);
    }

    private static LogSimulation run(long seed, UnaryOperator<LogSimulation> clients) {
        try {
            return clients.apply(new LogSimulation(seed));
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
        }
    }
}

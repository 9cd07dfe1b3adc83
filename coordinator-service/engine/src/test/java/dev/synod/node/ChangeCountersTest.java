package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.Answer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** Do the counters of all nodes together count each change of the state once? */
class ChangeCountersTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final LockName LEDGER = new LockName("ledger");

    private final Table table = new Table(3);

    private Outcome submit(int node, Command command) {
        return table.wait(table.node(node).submit(command, WITHIN)) instanceof Answer.Done<Outcome> done
                ? done.value()
                : fail("not done: " + command);
    }

    private SessionId open(int node, Duration ttl) {
        var opening = new Command.OpenSession(new ProcessName("billing"), ttl, Map.of(), Optional.empty());
        return ((Outcome.SessionOpened) submit(node, opening)).session().id();
    }

    private void acquire(int node, SessionId session) {
        var asked = new Command.Acquire(
                LEDGER,
                new HoldName("a"),
                new Owner.InSession(session),
                LockMode.EXCLUSIVE,
                Duration.ZERO,
                new Waiting.No(),
                new AttemptId(1));
        assertThat(submit(node, asked)).isInstanceOf(Outcome.Held.class);
    }

    private long sum(ToLongFunction<NodeCounters> number) {
        return table.all().stream().map(Node::counters).mapToLong(number).sum();
    }

    private static long holds(NodeCounters counters) {
        return Arrays.stream(counters.holds().counts()).sum();
    }

    @Test
    void aReleasedLockIsCountedOnceWithTheTimeThatItWasHeld() {
        acquire(1, open(1, Duration.ofHours(1)));
        table.advance(Duration.ofSeconds(7));
        assertThat(sum(ChangeCountersTest::holds)).isZero();

        submit(2, new Command.Release(LEDGER, new HoldName("a"), Optional.empty()));

        assertThat(holds(table.node(2).counters())).isOne();
        assertThat(sum(ChangeCountersTest::holds)).isOne();
        assertThat(Duration.ofMillis(sum(counters -> counters.holds().sum())))
                .isBetween(Duration.ofSeconds(7), Duration.ofSeconds(8));
    }

    @Test
    void aWallClockThatIsWrongByAgesStopsNoNode() {
        var counters = new NodeCounters();
        for (var held : List.of(Duration.ofSeconds(Long.MAX_VALUE), Duration.ofSeconds(Long.MIN_VALUE))) {
            counters.changed(new ApplyResult(new Outcome.Done(), List.of(), CausalContext.EMPTY, List.of(held)));
        }

        assertThat(holds(counters)).isEqualTo(2);
        assertThat(counters.holds().sum()).isEqualTo(Duration.ofDays(1_000).toMillis());
    }

    @Test
    void aLockThatIsLostWithItsSessionIsCountedByThePresident() {
        acquire(1, open(1, Duration.ofSeconds(3)));

        table.advance(Duration.ofSeconds(5));

        assertThat(holds(table.president().counters())).isOne();
        assertThat(sum(ChangeCountersTest::holds)).isOne();
    }

    @Test
    void aNewLeaderIsCountedOnceAndAFurtherCandidateIsNot() {
        var session = open(3, Duration.ofHours(1));
        for (var candidate : new String[] {"a", "b"}) {
            submit(3, new Command.EnterElection(
                    new ElectionName("reports"),
                    new CandidateName(candidate),
                    new Owner.InSession(session),
                    "",
                    0));
        }

        assertThat(sum(counters -> counters.leaderChanges().number())).isOne();
    }
}

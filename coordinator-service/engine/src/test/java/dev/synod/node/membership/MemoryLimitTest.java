package dev.synod.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.Table;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The replicated state may grow to what the weakest voter can hold. */
class MemoryLimitTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final long WEAK = 16L << 20;
    private static final long STRONG = 512L << 20;
    private static final NodeId NEWCOMER = new NodeId(4);

    private final Table table = new Table(3);

    MemoryLimitTest() {
        table.advance(Duration.ofSeconds(2));
    }

    private void restart(int node, long capacity) {
        table.kill(new NodeId(node));
        start(node, capacity);
    }

    private void start(int node, long capacity) {
        table.setCapacity(new NodeId(node), capacity);
        table.start(new NodeId(node));
        table.advance(Duration.ofSeconds(2));
    }

    /** The limits that the nodes have applied. */
    private Set<Long> limits() {
        var limits = new HashSet<Long>();
        for (var node : table.all()) {
            var memory = table.wait(node.readLocally(CoordinationState::memory));
            limits.add(((Answer.Done<StateMeter.Memory>) memory).value().limit());
        }
        return limits;
    }

    private void add(NodeId node) {
        var answer = table.wait(table.node(1).administer(new AdminRequest.Add(node, "four:7172"), WITHIN));
        assertThat(answer).isInstanceOfSatisfying(
                Answer.Done.class, done -> assertThat(done.value()).isInstanceOf(AdminDecision.Accepted.class));
        table.advance(Duration.ofSeconds(3));
    }

    private boolean votes(NodeId node) {
        return table.node(node.number()).status().membership().voting();
    }

    @Test
    void growsOnlyWhenTheLastVoterHasMoreHeap() {
        restart(1, STRONG);
        restart(2, STRONG);
        assertThat(limits()).containsExactly(StateMeter.STANDARD);

        restart(3, 2 * STRONG);
        assertThat(limits()).containsExactly(STRONG);
    }

    @Test
    void aVoterThatComesBackWithLessHeapVotesAndLowersTheLimit() {
        restart(3, WEAK);

        assertThat(limits()).containsExactly(WEAK);
        assertThat(votes(new NodeId(3))).isTrue();

        restart(3, StateMeter.STANDARD);
        assertThat(limits()).containsExactly(StateMeter.STANDARD);
    }

    /** It may come back with the heap that it had. */
    @Test
    void staysWhileTheWeakestVoterIsDown() {
        restart(3, WEAK);
        table.kill(new NodeId(3));
        table.advance(Duration.ofSeconds(5));

        assertThat(limits()).containsExactly(WEAK);
    }

    @Test
    void isSetOnlyWhenItChanges() {
        restart(3, WEAK);
        var before = table.president().status().chosenThrough();
        table.advance(Duration.ofSeconds(10));

        assertThat(table.president().status().chosenThrough()).isEqualTo(before);
    }

    @Test
    void aNewNodeWithTooLittleHeapLearnsAndServesButDoesNotVote() {
        start(4, WEAK);
        add(NEWCOMER);

        var status = table.node(4).status();
        assertThat(votes(NEWCOMER)).isFalse();
        assertThat(status.ready()).isTrue();
        assertThat(status.membership().obstacle().orElseThrow())
                .contains("may grow to 64 MB")
                .contains("Start node 4 with 192 MB more heap");
        assertThat(limits()).containsExactly(StateMeter.STANDARD);
        var command = new Command.BreakLock(new LockName("a"));
        assertThat(table.wait(table.node(4).submit(command, WITHIN))).isInstanceOf(Answer.Done.class);

        restart(4, StateMeter.STANDARD);
        assertThat(votes(NEWCOMER)).isTrue();
        assertThat(table.node(4).status().membership().obstacle()).isEmpty();
    }

    @Test
    void aNewNodeIsAdmittedIfTheOthersHaveAsLittleHeap() {
        List.of(1, 2, 3).forEach(node -> restart(node, WEAK));
        start(4, WEAK);
        add(NEWCOMER);

        assertThat(votes(NEWCOMER)).isTrue();
    }
}

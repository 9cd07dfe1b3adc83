package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A cluster begins once, and a disk that has forgotten everything never votes for the one before it. */
class FoundingTest {

    private static final Duration WITHIN = Duration.ofSeconds(3);
    private static final LockName LEDGER = new LockName("ledger");
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);

    private static Answer<Outcome> acquire(Table table, int node, String hold) {
        var command = new Command.Acquire(
                LEDGER,
                new HoldName(hold),
                new Command.Owner.OwnSession(new ProcessName(hold), Duration.ofMinutes(10)),
                LockMode.EXCLUSIVE,
                Duration.ZERO,
                new Command.Waiting.No(),
                new AttemptId(1));
        return table.wait(table.node(node).submit(command, WITHIN));
    }

    private static boolean isHeld(Answer<Outcome> answer) {
        return answer instanceof Answer.Done<Outcome> done && done.value() instanceof Outcome.Held;
    }

    /** Before disks had identities, both got the lock, with the same fencing token. */
    @Test
    void grantsNoLockTwiceWhereADiskIsReplaced() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        table.kill(THREE);
        table.advance(Duration.ofSeconds(2));
        assertThat(isHeld(acquire(table, 1, "one"))).isTrue();
        table.kill(ONE);
        table.loseDisk(TWO);

        table.start(TWO);
        table.start(THREE);
        table.advance(Duration.ofSeconds(3));
        var second = acquire(table, 2, "two");
        var third = acquire(table, 3, "three");

        assertThat(isHeld(second)).isFalse();
        assertThat(isHeld(third)).isFalse();
        assertThat(table.node(2).status().membership().obstacle().orElseThrow())
                .contains("the cluster knows node 2 by another disk", "does not work with a journal in a database")
                .contains("synod.peer.advertised");

        table.start(ONE);
        table.advance(Duration.ofSeconds(5));
        var seen = table.wait(table.node(3).read(state -> state.lock(LEDGER), WITHIN));
        assertThat(((Answer.Done<LockView>) seen).value().holders())
                .extracting(holder -> holder.hold().text())
                .containsExactly("one");
    }

    @Test
    void waitsUntilAllFirstMembersHaveStarted() {
        var table = new Table(3, 2);
        table.advance(Duration.ofSeconds(5));

        assertThat(isHeld(acquire(table, 1, "one"))).isFalse();
        assertThat(table.node(1).status().membership().obstacle().orElseThrow()).contains("nodes [3] have started");
        assertThat(table.node(2).status().membership().obstacle().orElseThrow()).contains("waits for node 1");

        table.start(THREE);
        table.advance(Duration.ofSeconds(2));

        assertThat(isHeld(acquire(table, 2, "two"))).isTrue();
        table.all().forEach(node -> assertThat(node.status().membership().obstacle()).isEmpty());
    }

    @Test
    void goesOnWithoutAMemberThatNeverComesAndThatMemberVotesLater() {
        var table = new Table(3, 2);
        table.advance(Duration.ofSeconds(1));

        assertThat(table.wait(table.node(2).found(Set.of(THREE))).toString()).contains("Ask that node");
        assertThat(table.wait(table.node(1).found(Set.of(TWO, THREE))).toString()).contains("a majority");
        assertThat(table.wait(table.node(1).found(Set.of(TWO))).toString()).contains("have started");
        assertThat(table.wait(table.node(1).found(Set.of(THREE)))).isEqualTo(new AdminDecision.Accepted());
        table.advance(Duration.ofSeconds(2));
        assertThat(isHeld(acquire(table, 2, "two"))).isTrue();
        table.start(THREE);
        table.advance(Duration.ofSeconds(5));

        assertThat(table.node(3).status().membership().voting()).isTrue();
        table.kill(ONE);
        assertThat(acquire(table, 3, "three").toString()).contains("LockUnavailable");
    }

    /** Two empty disks cannot tell this from a new cluster, and the command would found a second one. */
    @Test
    void warnsOfFoundingWithoutAMemberThatMayHaveRun() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        table.kill(THREE);
        for (var node : List.of(ONE, TWO)) {
            table.loseDisk(node);
        }

        table.start(ONE);
        table.start(TWO);
        table.advance(Duration.ofSeconds(2));

        table.all().forEach(node -> assertThat(node.status().membership().obstacle().orElseThrow())
                .contains("has never run", "would found a second, empty one"));
    }

    /** No first member is left to say that the cluster exists. */
    @Test
    void learnsOfTheClusterFromTheNodesThatReplacedTheFirstMembers() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        for (var lost : List.of(TWO, THREE)) {
            table.loseDisk(lost);
            table.startInPlaceOf(new NodeId(1000 + lost.number()), lost);
            table.advance(Duration.ofSeconds(10));
        }
        table.loseDisk(ONE);
        table.advance(Duration.ofSeconds(2));
        // Nodes that connect to a new disk would tell it, too.
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Remembered remembered));
        table.start(ONE);
        table.advance(Duration.ofSeconds(2));
        assertThat(table.node(1).status().membership().replaced()).isFalse();

        table.node(1).replaced(TWO, new NodeId(1002));
        table.advance(Duration.ofSeconds(5));

        assertThat(table.node(1).status().membership().replaced()).isTrue();
    }

    /** Only the lowest id may found, and it remembers nothing of the first time. */
    @Test
    void isNotRepeatedByAFounderWithANewDisk() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        assertThat(isHeld(acquire(table, 1, "one"))).isTrue();
        table.loseDisk(ONE);
        table.kill(TWO);

        table.start(ONE);
        table.advance(Duration.ofSeconds(5));

        assertThat(isHeld(acquire(table, 1, "two"))).isFalse();
        assertThat(table.node(1).status().membership().voting()).isFalse();
        table.start(TWO);
        table.advance(Duration.ofSeconds(5));
        assertThat(acquire(table, 2, "three").toString()).contains("LockUnavailable");
        assertThat(table.node(1).status().membership().replaced()).isTrue();
    }

    /**
     * Nodes 1 and 2 have adopted the founding record before any other node heard of it. Then the disk of node 1 was
     * replaced, and all others but node 2 have answered its new attempt.
     */
    private static Table foundedByTwoOf(int nodes) {
        var table = new Table(nodes);
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.TellFounded told));
        waitUntilItIsFounded(table, 1);
        for (int other = 3; other <= nodes; other++) {
            table.cut(ONE, new NodeId(other));
            table.cut(TWO, new NodeId(other));
        }
        table.lose(message -> false);
        waitUntilItIsFounded(table, 2);
        table.loseDisk(ONE);
        table.cut(ONE, TWO);
        for (int other = 3; other <= nodes; other++) {
            table.mend(ONE, new NodeId(other));
        }
        table.start(ONE);
        table.advance(Duration.ofMillis(200));
        assertThat(table.all()).filteredOn(FoundingTest::isFounded).hasSize(1);
        return table;
    }

    private static void waitUntilItIsFounded(Table table, int node) {
        for (int left = 1_000; left > 0 && !isFounded(table.node(node)); left--) {
            table.advance(Duration.ofMillis(1));
        }
        assertThat(isFounded(table.node(node))).isTrue();
    }

    private static boolean isFounded(Node node) {
        return node.status().membership().configuration().hasDisks();
    }

    private static void mend(Table table, int nodes) {
        table.mend(ONE, TWO);
        for (int other = 3; other <= nodes; other++) {
            table.mend(TWO, new NodeId(other));
        }
    }

    /** A later attempt must not shut a healthy disk out of the cluster that the first one has founded. */
    @Test
    void letsADiskInThatHasAnsweredALaterAttempt() {
        var table = foundedByTwoOf(3);

        table.kill(ONE);
        mend(table, 3);
        table.advance(Duration.ofSeconds(3));

        assertThat(table.node(3).status().membership().voting()).isTrue();
        assertThat(isHeld(acquire(table, 3, "three"))).isTrue();
    }

    /** Two of five disks have adopted the record, one of them is gone, and all others have answered a later attempt. */
    @Test
    void tellsARecordAgainThatTooFewHaveAdopted() {
        var table = foundedByTwoOf(5);

        mend(table, 5);
        table.advance(Duration.ofSeconds(3));

        assertThat(isHeld(acquire(table, 3, "three"))).isTrue();
        assertThat(table.node(1).status().membership().voting()).isFalse();
        assertThat(table.node(1).status().membership().replaced()).isTrue();
    }
}

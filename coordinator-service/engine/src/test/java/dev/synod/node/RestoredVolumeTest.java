package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume that is restored from an older copy has forgotten votes. Its node must first learn what was chosen. */
class RestoredVolumeTest {

    private final Table table = new Table(3);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3}) // one of them presides
    void aNodeThatHasForgottenVotesLearnsFirst(int number) {
        var node = new NodeId(number);
        table.advance(Duration.ofSeconds(2));
        var backup = table.journal(node).copy();
        work();
        table.kill(new NodeId(number % 3 + 1)); // so the restored node and the third are the majority
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Chosen chosen)
                || message instanceof PeerMessage.Part);

        table.restore(node, backup);
        table.advance(Duration.ofSeconds(2));

        assertThat(table.node(number).status().membership().obstacle().orElseThrow())
                .contains("its disk was set back", "The other nodes must run");
        assertThat(table.all()).noneMatch(present -> present.status().role() == NodeStatus.Role.PRESIDING);

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(2));

        assertThat(table.node(number).status().membership().obstacle()).isEmpty();
        assertThat(table.president()).isNotNull();
    }

    /** The same restart with all that was written: the check must not stop a healthy node. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNodeThatFindsAllItsVotesVotes(int number) {
        var node = new NodeId(number);
        table.advance(Duration.ofSeconds(2));
        work();

        table.restore(node, table.journal(node).copy());
        table.advance(Duration.ofSeconds(2));
        table.kill(new NodeId(number % 3 + 1));
        table.advance(Duration.ofSeconds(2));

        assertThat(table.node(number).status().membership().obstacle()).isEmpty();
        assertThat(table.president()).isNotNull();
    }

    /** Nobody remembers anything then, so nobody may wait for who does. */
    @Test
    void allNodesStartTogether() {
        table.advance(Duration.ofSeconds(2));
        work();

        for (int number = 1; number <= 3; number++) {
            table.kill(new NodeId(number));
        }
        table.start(new NodeId(1));
        table.start(new NodeId(3));
        table.advance(Duration.ofSeconds(3));

        table.openSession();
    }

    private void work() {
        for (int command = 0; command < 5; command++) {
            table.openSession();
        }
        table.advance(Duration.ofSeconds(2));
    }

    /** No other node has got its last votes, and an idle cluster never gets as far as those. */
    @Test
    void aNodeWhoseLastVotesLedToNothingVotesAgain() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president().status().self();
        var backup = table.journal(president).copy();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Accept accept));
        for (int command = 0; command < 50; command++) {
            var unused = table.president()
                    .submit(new Command.BreakLock(new LockName("ledger")), Duration.ofSeconds(1));
        }
        table.advance(Duration.ofSeconds(1));
        table.lose(message -> false);

        table.restore(president, backup);
        table.advance(Duration.ofSeconds(10));

        assertThat(table.node(president.number()).status().membership().voting()).isTrue();
        table.restore(president, table.journal(president).copy());
        table.advance(Duration.ofSeconds(10));
        assertThat(table.node(president.number()).status().membership().voting()).as("also later").isTrue();
    }

    /** All nodes that it knows are gone. Those that took their places know it, and need its vote. */
    @Test
    void aNodeLearnsAlthoughAllOthersWereReplacedMeanwhile() {
        table.advance(Duration.ofSeconds(2));
        table.kill(new NodeId(3));
        replace(1, 4);
        replace(2, 5);

        table.start(new NodeId(3));
        table.advance(Duration.ofSeconds(20));

        assertThat(table.node(3).status().membership().voting()).isTrue();
        table.kill(new NodeId(4));
        table.advance(Duration.ofSeconds(3));
        assertThat(table.president()).isNotNull();
    }

    private void replace(int old, int other) {
        table.start(new NodeId(other));
        table.advance(Duration.ofSeconds(3));
        ask(old, new AdminRequest.Add(new NodeId(other), "host:" + other));
        table.advance(Duration.ofSeconds(5));
        assertThat(table.node(other).status().membership().voting()).isTrue();
        ask(other, new AdminRequest.Remove(new NodeId(old)));
        table.advance(Duration.ofSeconds(5));
        table.kill(new NodeId(old));
        table.advance(Duration.ofSeconds(3));
    }

    private void ask(int node, AdminRequest request) {
        assertThat(table.wait(table.node(node).administer(request, Duration.ofSeconds(5))).toString())
                .contains("Accepted");
    }
}

package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A voter has no room for a peer's snapshot. Then another node sends it the decrees, so it needs no snapshot. */
class NeedlessSnapshotTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));

    private final Table table = new Table(3);

    NeedlessSnapshotTest() {
        table.openSession();
    }

    @Test
    void itServesAgainWithoutWaitingForRoom() {
        var voter = table.others(table.president()).getFirst().status().self();
        table.journal(voter).refuseSnapshots();

        assertThatItServesOnceItHasTheDecrees(voter);
    }

    @Test
    void alsoIfThereWasRoomForTheSnapshotAlone() {
        var voter = table.others(table.president()).getFirst().status().self();
        table.journal(voter).setCompacting(false);

        assertThatItServesOnceItHasTheDecrees(voter);
    }

    private void assertThatItServesOnceItHasTheDecrees(NodeId voter) {
        var president = table.president();
        var from = president.status().self();
        var node = table.node(voter.number());
        table.cut(from, voter);
        table.wait(president.submit(HARMLESS, WITHIN));
        var snapshot = table.wait(president.snapshot());
        node.received(from, new PeerMessage.Part(snapshot.through(), 0, snapshot.bytes().length, snapshot.bytes()));
        table.advance(Duration.ofMillis(100));
        assertThat(node.status().storage().diskFull()).isTrue();

        table.mend(from, voter);
        table.advance(Duration.ofSeconds(1));

        assertThat(node.status().storage().diskFull()).isFalse();
        assertThat(table.wait(node.submit(HARMLESS, WITHIN))).isInstanceOf(Answer.Done.class);
    }
}

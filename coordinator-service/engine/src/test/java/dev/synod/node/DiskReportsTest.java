package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Message.Remembered;
import dev.synod.paxos.Message.TellFounded;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Voters go on telling each other what their disks remember, also when one of them has lost its disk. */
class DiskReportsTest {

    private final Table table = new Table(3);
    private NodeId president;
    private NodeId replaced;
    private NodeId third;
    private int reports;

    @BeforeEach
    void elect() {
        table.openSession();
        president = table.president().status().self();
        replaced = table.others(table.president()).getFirst().status().self();
        third = table.others(table.president()).getLast().status().self();
    }

    /** The answer is about another disk, so the node takes it for a report. The two once answered for ever. */
    @Test
    void anAnswerToTheLostDiskIsNotPassedToAndFro() {
        var lastReport = reportOf(replaced);
        table.loseDisk(replaced);
        table.start(replaced);
        table.delay(Duration.ofMillis(1));

        table.node(third.number()).received(replaced, lastReport);
        table.lose(message -> {
            reports += message instanceof Consensus(Remembered any) ? 1 : 0;
            return false;
        });
        table.advance(Duration.ofSeconds(1));

        assertThat(reports).as("reports and answers in a second").isLessThan(150);
    }

    /** The reports come a little later than the node's patience ends. Each once began its wait again. */
    @Test
    void aVoterThatReportsButDoesNotAnswerIsNotTheSourceForEver() {
        table.loseDisk(replaced);
        table.cut(replaced, third); // the test carries its reports, so the cut is one-way
        table.cut(replaced, president);
        table.start(replaced);
        table.advance(Duration.ofSeconds(1));
        var node = table.node(replaced.number());
        node.received(third, new Consensus(new TellFounded(Optional.empty(), table.journal(third).disk())));
        hearReports(third, 4);
        assertThat(node.status().membership().source()).contains(third);

        table.mend(replaced, president);
        hearReports(third, 10);

        assertThat(node.status().ready()).isTrue();
    }

    private void hearReports(NodeId from, int times) {
        for (int i = 0; i < times; i++) {
            table.node(replaced.number()).received(from, reportOf(from));
            table.advance(Duration.ofMillis(501));
        }
    }

    private PeerMessage reportOf(NodeId node) {
        return new Consensus(new Remembered(table.journal(node).disk(), Ballot.ZERO, Slot.ZERO));
    }
}

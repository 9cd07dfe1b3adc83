package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AskPart;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.Part;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An observer cannot make a voter keep or send much by asking for it. */
class GreedyObserverTest {

    private static final NodeId OBSERVER = new NodeId(77);

    private static final Limits SHORT_LEDGER = new Limits(
            20_000, 512, 64, 20_000, new Ledger(20, 1L << 20, 5), 8, Limits.STANDARD.messages());

    private final Table table = new Table(3, 3, SHORT_LEDGER);

    /** Returns a list that gets all messages of a kind which nodes send from now on. */
    private <M extends PeerMessage> List<M> watch(Class<M> kind) {
        var sent = new ArrayList<M>();
        table.lose(message -> kind.isInstance(message) && sent.add(kind.cast(message)));
        return sent;
    }

    @Test
    void itsRequestsAreRelayedOnlyToMembers() {
        table.openSession();
        var relayed = watch(Relayed.class);
        var question = new AskPosition(1, 1, List.of(), Optional.empty());

        table.node(1).received(OBSERVER, new Relayed(OBSERVER, new NodeId(78), question));
        table.node(1).received(OBSERVER, new Relayed(OBSERVER, new NodeId(2), question));
        table.settle();

        assertThat(relayed).map(Relayed::to).containsExactly(new NodeId(2));
    }

    @Test
    void itGetsOnlyAFewPartsOfASnapshotInATurn() {
        for (int slot = 0; slot < 50; slot++) {
            table.openSession();
        }
        var parts = watch(Part.class);
        var president = table.president();
        president.received(OBSERVER, new PeerMessage.Consensus(new Message.CatchUp(new Slot(1))));
        table.advance(Duration.ofMillis(100));
        var ask = new AskPart(parts.getFirst().through(), 0);
        parts.clear();

        Collections.nCopies(1_000, ask).forEach(each -> president.received(OBSERVER, each));
        table.settle();

        assertThat(parts.size()).isBetween(1, 10);
    }

    @Test
    void onlySoManyOfItsQuestionsWaitForAQuorum() {
        var renewals = Collections.nCopies(10_000, table.openSession());
        var president = table.president();
        var answers = watch(ReadFrom.class);
        table.others(president).forEach(other -> table.silence(other.status().self()));
        for (int number = 0; number < 100; number++) {
            president.received(OBSERVER, new AskPosition(1, number, renewals, Optional.empty()));
            table.settle();
        }

        table.others(president).forEach(other -> table.letSpeak(other.status().self()));
        table.advance(Duration.ofMillis(200));
        assertThat(answers.size()).isBetween(1, 20);

        president.received(OBSERVER, new AskPosition(1, 100, renewals, Optional.empty()));
        table.advance(Duration.ofMillis(200));
        assertThat(answers.getLast().number()).as("there is room again").isEqualTo(100);
    }
}

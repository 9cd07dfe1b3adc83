package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Effect.KnownChosen;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.TakeOver;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.HashMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** An operator stops a removed voter when the others have confirmed that they no longer need it. */
class RemovedVoterTest {

    @Test
    void aVoterConfirmsThatANewConfigurationGovernsOnlyWhenItWouldKnowThatAfterACrash() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(3));
        var president = table.president();
        NodeId staying = table.others(president).getFirst().status().self();
        NodeId leaving = table.others(president).getLast().status().self();
        var journal = table.journal(staying);
        var durableWhenFirstConfirmed = new HashMap<Slot, Slot>();
        table.lose(message -> {
            if (message instanceof Consensus(Confirmed confirmed) && confirmed.disk().equals(journal.disk())) {
                durableWhenFirstConfirmed.putIfAbsent(confirmed.chosenThrough(), knownAfterCrash(journal));
            }
            // So only a heartbeat tells it.
            return message instanceof Consensus(ChosenThrough news) || message instanceof Consensus(Chosen decrees);
        });

        table.wait(president.administer(new AdminRequest.Remove(leaving), Duration.ofSeconds(5)));
        table.advance(Duration.ofSeconds(1));

        Slot last = president.status().chosenThrough();
        assertThat(last.number()).isGreaterThan(NodeSettings.Limits.STANDARD.inFlight());
        assertThat(durableWhenFirstConfirmed).containsEntry(last, last);
    }

    /** If it fell silent and its last message was lost, the others would need a majority of the old voters. */
    @Test
    void aRemovedPresidentGoesOnUntilAnotherHasTakenOver() {
        var table = new Table(4);
        table.advance(Duration.ofSeconds(3));
        var removed = table.president();
        table.kill(table.others(removed).getLast().status().self());
        var others = table.others(removed);
        table.lose(message -> message instanceof Consensus(ChosenThrough news));

        table.wait(removed.administer(new AdminRequest.Remove(removed.status().self()), Duration.ofSeconds(5)));
        for (int millis = 0; millis < 3_000; millis++) {
            table.advance(Duration.ofMillis(1));
            assertThat(others).as("after %d ms", millis).allMatch(node -> node.status().president().isPresent());
        }

        assertThat(others).contains(table.president());
        assertThat(removed.status().role()).isEqualTo(NodeStatus.Role.OBSERVING);
    }

    /** Spec: {@code MultiPaxos.tla}, MayOpen. The voters would follow a ballot in which nobody ever presides. */
    @Test
    void aRemovedPresidentOpensNoBallotIfNobodyTakesOver() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(3));
        var removed = table.president();
        long ballots = removed.counters().ballots().number();
        table.lose(message -> message instanceof Consensus(TakeOver request));

        table.wait(removed.administer(new AdminRequest.Remove(removed.status().self()), Duration.ofSeconds(5)));
        table.advance(Duration.ofSeconds(5));

        assertThat(removed.counters().ballots().number()).isEqualTo(ballots);
        assertThat(table.others(removed)).contains(table.president());
    }

    private static Slot knownAfterCrash(ReplayableJournal journal) {
        var known = new TreeSet<Slot>();
        known.add(Slot.ZERO);
        journal.copy().replay(record -> {
            if (record instanceof KnownChosen(Slot through)) {
                known.add(through);
            }
        });
        return known.last();
    }
}

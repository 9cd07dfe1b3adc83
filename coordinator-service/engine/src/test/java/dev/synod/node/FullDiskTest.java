package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A voter whose disk is full does not vote, but it serves its clients as an observer does. */
class FullDiskTest {

    private static final Duration WITHIN = Duration.ofSeconds(4);

    private final Table table = new Table(3);

    @Test
    void aFollowerGoesOnServingAndVotesAgainWhenThereIsRoom() {
        table.advance(Duration.ofSeconds(1));
        var follower = table.others(table.president()).getFirst();
        table.fillDisk(follower.status().self(), true);
        serves(table.president()); // the follower notices at its next vote
        table.advance(Duration.ofSeconds(2));

        assertThat(follower.status().storage().diskFull()).isTrue();
        assertThat(follower.status().membership().voting()).isFalse();
        for (int i = 0; i < 5; i++) {
            serves(follower);
        }
        assertThat(follower.status().ready()).isTrue();

        table.fillDisk(follower.status().self(), false);
        table.advance(Duration.ofSeconds(1));
        assertThat(follower.status().membership().voting()).isTrue();
        table.kill(table.others(follower).getFirst().status().self());
        table.advance(Duration.ofSeconds(3));
        serves(follower);
    }

    @Test
    void aPresidentHandsOverAndGoesOnServing() {
        table.advance(Duration.ofSeconds(1));
        var president = table.president();
        table.fillDisk(president.status().self(), true);
        var unused = president.submit(harmless(), WITHIN);
        table.advance(Duration.ofSeconds(3));

        assertThat(table.president()).isNotSameAs(president);
        serves(president);
    }

    @Test
    void aFollowerNoticesThatThePresidentIsSilent() {
        table.advance(Duration.ofSeconds(1));
        var president = table.president();
        var follower = table.others(president).getFirst();
        table.fillDisk(follower.status().self(), true);
        serves(president);
        table.advance(Duration.ofSeconds(2));
        assertThat(follower.status().president()).contains(president.status().self());

        table.silence(president.status().self());
        table.advance(Duration.ofSeconds(5));

        assertThat(follower.status().president()).isEmpty();
    }

    private void serves(Node node) {
        assertThat(table.wait(node.submit(harmless(), WITHIN))).isInstanceOf(Answer.Done.class);
        assertThat(table.wait(node.read(CoordinationState::applied, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    private static Command harmless() {
        return new Command.BreakLock(new LockName("ledger"));
    }

    /** A disk may stay full for days. */
    @Test
    void noMessagesPileUpMeanwhile() {
        table.advance(Duration.ofSeconds(1));
        var follower = table.others(table.president()).getFirst().status().self();
        table.fillDisk(follower, true);
        serves(table.president());
        table.advance(Duration.ofMinutes(1));
        var sent = new AtomicInteger();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Remembered report)
                && sent.incrementAndGet() < 0);

        table.fillDisk(follower, false);
        table.advance(Duration.ofSeconds(1));

        assertThat(sent.get()).isLessThan(30);
    }
}

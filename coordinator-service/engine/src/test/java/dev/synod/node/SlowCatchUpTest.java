package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.MessageSize;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A node has missed 24 MB of decrees, which need 16 s on its link. If it got copies of them, they would push the first
 * ones out of the transport's queue, and the node would never catch up.
 */
class SlowCatchUpTest {

    private static final int MISSED_EVENTS = 240;
    private static final long BYTES_PER_SECOND = 1_500_000;
    private static final NodeId OBSERVER = new NodeId(4);

    private final Table table = new Table(3);
    private final SessionId session = table.openSession();

    /** Which message with decrees is lost, counted from 1; 0 for none. */
    private int lostMessage;

    /** A decree of ten events takes longer than the patience time, so the voter also asks as an observer does. */
    @ParameterizedTest
    @CsvSource({"2, 30", "10, 38"})
    void aVoterGetsFewCopies(int eventsInADecree, int mostMegabytes) {
        var voter = table.others(table.president()).getFirst().status().self();

        assertThat(megabytesToCatchUp(voter, eventsInADecree)).isBetween(24L, (long) mostMegabytes);
    }

    @ParameterizedTest
    @CsvSource({"2", "10"})
    void anObserverGetsFewCopies(int eventsInADecree) {
        table.start(OBSERVER);
        table.advance(Duration.ofSeconds(3));

        assertThat(megabytesToCatchUp(OBSERVER, eventsInADecree)).isBetween(24L, 26L);
    }

    /** All that follows a lost decree is useless. The source must not first send the whole rest of its ledger. */
    @Test
    void anObserverSoonGetsALostDecreeAgain() {
        table.start(OBSERVER);
        table.advance(Duration.ofSeconds(3));
        lostMessage = 20;

        assertThat(megabytesToCatchUp(OBSERVER, 2)).isBetween(25L, 34L);
    }

    private long megabytesToCatchUp(NodeId learner, int eventsInADecree) {
        table.kill(learner);
        for (int events = 0; events < MISSED_EVENTS; events += eventsInADecree) {
            var published = LargeEvents.publish(table.president(), session, "large", eventsInADecree);
            assertThat(table.wait(published)).isInstanceOf(Answer.Done.class);
        }
        var wanted = table.president().status().appliedThrough();
        var sent = new AtomicLong();
        table.lose(message -> {
            boolean hasDecrees = message instanceof PeerMessage.Consensus(Message.Chosen it);
            sent.addAndGet(hasDecrees ? MessageSize.of(message) : 0);
            return hasDecrees && --lostMessage == 0;
        });
        table.delay(Duration.ofMillis(2));
        table.narrow(learner, BYTES_PER_SECOND);
        table.letSmallMessagesOvertake();
        table.start(learner);

        for (int seconds = 0; table.node(learner.number()).status().appliedThrough().isBelow(wanted); seconds++) {
            assertThat(seconds).as("seconds").isLessThan(26);
            table.advance(Duration.ofSeconds(1));
        }
        return sent.get() / 1_000_000;
    }
}

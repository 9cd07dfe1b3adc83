package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.Answer;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot of 1.5 MB needs 15 s on a link of 100 KB a second, if copies of its parts do not fill that link. */
class SlowLinkTest {

    private final Table table = new Table(3, 3, LargeEvents.snapshotAfter(1 << 20));
    private NodeId voter;

    @BeforeEach
    void writeWhileAVoterIsAway() {
        var session = table.openSession();
        voter = table.others(table.president()).getFirst().status().self();
        table.kill(voter);
        for (int topic = 0; topic < 3; topic++) {
            var published = LargeEvents.publish(table.president(), session, "full" + topic, 5);
            assertThat(table.wait(published)).isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofSeconds(1));
        table.delay(Duration.ofMillis(2));
    }

    @Test
    void aNewObserverGetsFewCopies() {
        assertThat(secondsToCatchUp(new NodeId(4))).isLessThan(20);
    }

    /** It moves to the president, who can slow down clients, and so gets the first part from two nodes, once each. */
    @Test
    void aVoterThatHasLostItsDiskGetsMore() {
        table.loseDisk(voter);

        assertThat(secondsToCatchUp(voter)).isLessThan(25);
    }

    @Test
    void soDoesAVoterThatWasAway() {
        assertThat(secondsToCatchUp(voter)).isLessThan(25);
    }

    /** A first part every 2 s is more than this link carries. The snapshot itself needs 25 s. */
    @Test
    void repeatedOffersDoNotFillASlowerLink() {
        table.loseDisk(voter);

        assertThat(secondsToCatchUp(voter, 60_000)).isLessThan(60);
    }

    private int secondsToCatchUp(NodeId learner) {
        return secondsToCatchUp(learner, 100_000);
    }

    private int secondsToCatchUp(NodeId learner, long bytesPerSecond) {
        var wanted = table.president().status().appliedThrough();
        table.narrow(learner, bytesPerSecond);
        table.start(learner);
        int seconds = 0;
        while (table.node(learner.number()).status().appliedThrough().isBelow(wanted) && seconds < 60) {
            table.advance(Duration.ofSeconds(1));
            seconds++;
        }
        return seconds;
    }
}

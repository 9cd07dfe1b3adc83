package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.NodeSettings.Ledger;
import dev.synod.node.NodeSettings.Limits;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot of 1.5 MB needs 15 s on a link of 100 KB a second, if copies of its parts do not fill that link. */
class SlowLinkTest {

    private static final Limits SMALL = new Limits(
            20_000, 512, 2_048, 20_000, new Ledger(50_000, 1 << 20, 10_000), 8, new MessageLimits(1 << 20, 1 << 20));

    private final Table table = new Table(3, 3, SMALL);
    private NodeId voter;

    @BeforeEach
    void writeWhileAVoterIsAway() {
        var session = table.openSession();
        voter = table.others(table.president()).getFirst().status().self();
        table.kill(voter);
        var draft = new EventDraft("bulk", Optional.empty(), new EventContent.Json(new byte[100_000]), List.of());
        for (int topic = 0; topic < 3; topic++) {
            var drafts = Collections.nCopies(5, draft);
            var publishing = new Command.Publish(session, new TopicName("full" + topic), drafts, Optional.empty());
            assertThat(table.wait(table.president().submit(publishing, Duration.ofSeconds(5))))
                    .isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofSeconds(1));
        table.delay(Duration.ofMillis(2));
    }

    @Test
    void aNewObserverGetsFewCopies() {
        assertThat(secondsToCatchUp(new NodeId(4))).isLessThan(20);
    }

    /** It moves to the president, who can slow down clients, and so gets the first part from two nodes. */
    @Test
    void aVoterThatHasLostItsDiskGetsMore() {
        table.loseDisk(voter);

        assertThat(secondsToCatchUp(voter)).isLessThan(45);
    }

    @Test
    void soDoesAVoterThatWasAway() {
        assertThat(secondsToCatchUp(voter)).isLessThan(45);
    }

    private int secondsToCatchUp(NodeId learner) {
        var wanted = table.president().status().appliedThrough();
        table.narrow(learner, 100_000);
        table.start(learner);
        int seconds = 0;
        while (table.node(learner.number()).status().appliedThrough().isBelow(wanted) && seconds < 60) {
            table.advance(Duration.ofSeconds(1));
            seconds++;
        }
        return seconds;
    }
}

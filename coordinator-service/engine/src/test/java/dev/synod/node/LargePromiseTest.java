package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.Promise;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The president dies while 3.6 MB are proposed and not chosen. Its successor needs these votes in a promise. */
class LargePromiseTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final Table table = new Table(3);
    private int promises;

    @BeforeEach
    void proposeAndDie() {
        var session = table.openSession();
        var president = table.president();
        table.lose(message -> message instanceof Consensus(Accepted any));
        for (int i = 0; i < 4; i++) {
            var unused = LargeEvents.publish(president, session, "bulk", 9);
        }
        table.advance(Duration.ofMillis(20));
        table.kill(president.status().self());
        table.lose(message -> false);
    }

    /** Copies of the promise once filled the link, and the cluster never had a president again. */
    @ParameterizedTest
    @ValueSource(ints = {5, 12})
    void anotherTakesOverOnALinkOfSoManyMegabytesASecond(int rate) {
        table.all().forEach(node -> table.narrow(node.status().self(), rate * 1_000_000L));

        assertThatACommandIsDone();
    }

    /** The promise needs longer than the patience, but each of its parts does not. */
    @Test
    void theFirstBallotSucceedsWhilePartsKeepComing() {
        long round = table.all().getFirst().status().ballot().round();
        table.all().forEach(node -> table.narrow(node.status().self(), 3_000_000));

        table.advance(Duration.ofSeconds(5));

        assertThatACommandIsDone();
        assertThat(table.president().status().ballot().round()).isEqualTo(round + 1);
    }

    /** Each part needs longer than the patience, and its copies must wait longer too. */
    @Test
    void aLaterBallotSucceedsOnASlowerLink() {
        table.all().forEach(node -> table.narrow(node.status().self(), 1_000_000));

        table.advance(Duration.ofSeconds(90));

        assertThatACommandIsDone();
    }

    @Test
    void alsoIfPromisesAreLostAtFirst() {
        table.lose(message -> message instanceof Consensus(Promise any) && ++promises <= 2);

        assertThatACommandIsDone();
    }

    private void assertThatACommandIsDone() {
        var answer = table.all().getFirst().submit(new Command.BreakLock(new LockName("any")), WITHIN);
        assertThat(table.wait(answer)).isInstanceOf(Answer.Done.class);
    }
}

package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications call their sidecars, so the gap that counts is the one there. */
class ObserverFailoverTest {

    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));

    /** One is the president, and the others are sources. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void allObserversAnswerSoonAfterAVoterIsKilled(int voter) {
        var table = new Table(3);
        table.openSession();
        IntStream.range(10, 30).forEach(number -> table.start(new NodeId(number)));
        table.advance(Duration.ofSeconds(5));

        table.kill(new NodeId(voter));
        var answers = IntStream.range(10, 30)
                .mapToObj(number -> table.node(number).submit(HARMLESS, Duration.ofSeconds(5)))
                .toList();
        table.advance(Duration.ofMillis(100));

        assertThat(answers).allMatch(answer -> answer.isDone() && answer.join() instanceof Answer.Done);
    }
}

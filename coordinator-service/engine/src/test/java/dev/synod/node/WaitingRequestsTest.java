package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.WatchKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Whatever waits counts towards one limit, and costs little when its time is over. */
class WaitingRequestsTest {

    private static final int LIMIT = NodeSettings.Limits.STANDARD.waiters();
    private static final Duration LONG = Duration.ofMinutes(1);

    /** When each of them was looked for among all others, the loop stood still for more than a second. */
    @Test
    void endTogetherInATurnThatIsShort() {
        var table = new Table(1);
        table.advance(Duration.ofSeconds(1));
        var answers = new ArrayList<CompletableFuture<Answer<Position>>>();
        for (int count = 0; count < LIMIT; count++) {
            answers.add(table.node(1).awaitPosition(new Position(1_000_000), Duration.ofMillis(500)));
            if (count % 10_000 == 0) {
                table.settle();
            }
        }
        table.settle();
        long begun = System.nanoTime();
        table.advance(Duration.ofMillis(501));
        long took = System.nanoTime() - begun;

        assertThat(answers).allMatch(answer -> answer.join() instanceof Answer.NotCaughtUp<Position>);
        assertThat(Duration.ofNanos(took)).isLessThan(Duration.ofMillis(700)); // 501 turns, and 20,000 answers
    }

    @Test
    void areRefusedBeyondOneLimitWhichLeavesRoomForRenewals() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(1));
        table.others(table.node(1)).forEach(other -> table.kill(other.status().self()));
        table.advance(Duration.ofSeconds(2));
        var node = table.node(1);
        for (int count = 0; count < LIMIT; count++) {
            if (count % 2 == 0) {
                var unused = node.read(state -> 1, LONG);
            } else {
                var unused = node.awaitPosition(new Position(1_000_000), LONG);
            }
            if (count % 10_000 == 0) {
                table.settle();
            }
        }
        table.settle();

        var read = node.read(state -> 1, LONG);
        var waiting = node.await(new WatchKey.OfHold(new LockName("a"), new HoldName("b")),
                state -> Optional.empty(), LONG);
        var renewal = node.renew(new SessionId(new ProcessName("p"), new Position(1)), state -> 1, LONG);
        table.settle();

        assertThat(read.join()).isInstanceOf(Answer.Overloaded.class);
        assertThat(waiting.join()).isInstanceOf(Answer.Overloaded.class);
        assertThat(renewal).isNotDone();
    }
}

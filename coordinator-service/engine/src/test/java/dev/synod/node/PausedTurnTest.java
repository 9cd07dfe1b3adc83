package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A thread may lose its processor just after it has read the time of its turn. */
class PausedTurnTest {

    private static final Duration TTL = Duration.ofSeconds(1);
    private static final Duration WITHIN = Duration.ofSeconds(5);

    private long nanos = Duration.ofDays(1).toNanos();
    private Runnable afterNextRead = () -> {};
    private final NodeClock clock = new HandClock(this::readThenPause, () -> 0);
    private final Node node = new Node(
            SingleNode.settings(Duration.ofMillis(50), Duration.ofMillis(400)),
            new NodePorts(new ReplayableJournal(), (to, message) -> {}, clock, bound -> 0, Runnable::run));

    @Test
    void aKeepAliveThatIsSentMeanwhileGetsTheWholeTimeToLive() {
        var session = openSession();
        var renewed = new CompletableFuture<Answer<Boolean>>();
        afterNextRead = () -> {
            nanos += Duration.ofMillis(300).toNanos();
            var unused = node.keepAlive(session, state -> true, WITHIN).thenAccept(renewed::complete);
        };
        node.turn();

        pass(TTL.minusMillis(1));

        assertThat(renewed).isCompletedWithValueMatching(answer -> answer instanceof Answer.Done);
        assertThat(isOpen(session)).isTrue();
        pass(Duration.ofMillis(10));
        assertThat(isOpen(session)).isFalse();
    }

    private long readThenPause() {
        long read = nanos;
        var once = afterNextRead;
        afterNextRead = () -> {};
        once.run();
        return read;
    }

    private SessionId openSession() {
        var open = new Command.OpenSession(new ProcessName("p"), TTL, Map.of(), Optional.empty());
        var opened = node.submit(open, WITHIN);
        pass(Duration.ofMillis(200));
        return ((Outcome.SessionOpened) value(opened)).session().id();
    }

    private boolean isOpen(SessionId session) {
        return value(node.readLocally(state -> state.session(session).isPresent()));
    }

    private static <T> T value(CompletableFuture<Answer<T>> answer) {
        assertThat(answer).isCompleted();
        return ((Answer.Done<T>) answer.join()).value();
    }

    private void pass(Duration time) {
        for (long left = time.toMillis(); left > 0; left--) {
            nanos += Duration.ofMillis(1).toNanos();
            node.turn();
        }
    }
}

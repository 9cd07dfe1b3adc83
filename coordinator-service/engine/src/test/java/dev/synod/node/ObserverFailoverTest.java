package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications call their sidecars, so the gap that counts is the one there. */
@Tag("long")
class ObserverFailoverTest {

    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));
    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final Table table = new Table(3);

    @BeforeEach
    void startObservers() {
        table.openSession();
        IntStream.range(10, 30).forEach(number -> table.start(new NodeId(number)));
        table.advance(Duration.ofSeconds(5));
    }

    /** One is the president, and the others are sources. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void allObserversAnswerSoonAfterAVoterIsKilled(int voter) {
        table.kill(new NodeId(voter));

        assertAllAnswer(node -> node.submit(HARMLESS, WITHIN), Duration.ofMillis(100));
    }

    @Test
    void readsThatAKilledPresidentLeftOpenGoToTheNextOneAtOnce() {
        var president = table.president();
        table.silence(president.status().self());
        var answers = table.others(president).stream().map(node -> node.read(state -> 1, WITHIN)).toList();
        table.advance(Duration.ofMillis(1));

        table.kill(president.status().self());

        assertAllDone(answers, Duration.ofMillis(100));
    }

    @Test
    void observersStayConnectedToARemovedPresidentUntilItHasHandedOver() {
        var president = table.president();
        table.wait(president.administer(new AdminRequest.Remove(president.status().self()), WITHIN));

        for (int round = 0; round < 30; round++) {
            assertAllAnswer(node -> node.submit(HARMLESS, WITHIN), Duration.ofMillis(100));
        }
        assertThat(table.president()).isNotSameAs(president);
    }

    /** As when its machine fails: no connection is closed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void observersSoonLeaveASourceThatFallsSilent(int follower) {
        table.silence(table.others(table.president()).get(follower).status().self());

        assertAllAnswer(node -> node.submit(HARMLESS, WITHIN), Duration.ofMillis(600));
    }

    @Test
    void observersLeaveASourceThatIsBehindThePresident() {
        var slow = table.node(10).status().membership().source().orElseThrow();
        table.narrow(slow, 400_000);
        table.wait(LargeEvents.publish(table.president(), table.openSession(), "large", 5));

        assertAllAnswer(node -> node.read(state -> 1, WITHIN), Duration.ofMillis(400));
    }

    /** Its timer may come before the messages that have arrived meanwhile. */
    @Test
    void anObserverDoesNotBlameItsSourceForItsOwnPause() {
        var source = table.node(10).status().membership().source();
        table.lose(message -> message instanceof PeerMessage.PresidentNews);

        table.keepBusy(new NodeId(10), Duration.ofMillis(700));
        table.advance(Duration.ofMillis(750));

        assertThat(table.node(10).status().membership().source()).isEqualTo(source);
    }

    /** If it chose by itself, it might take the dead one, and wait there for much longer. */
    @Test
    void observersReturnToALateSourceIfTheOtherOneIsDead() {
        table.kill(table.others(table.president()).getFirst().status().self());
        table.advance(Duration.ofSeconds(3));
        table.lose(message -> message instanceof PeerMessage.PresidentNews);
        table.advance(Duration.ofMillis(500));
        table.lose(message -> false);

        assertAllAnswer(node -> node.submit(HARMLESS, WITHIN), Duration.ofMillis(200));
    }

    /** As on a link that needs a second for a message. Each new source would send the same again. */
    @Test
    void anObserverToWhichAllSourcesSeemSilentChangesOnlyTwice() {
        var source = table.node(10).status().membership().source();
        int changes = 0;
        for (int step = 0; step < 80; step++) {
            boolean isBlocked = step % 10 < 4; // two news messages, but not the answer of a new source
            table.lose(message -> isBlocked && message instanceof PeerMessage.PresidentNews);
            table.advance(Duration.ofMillis(100));
            changes += source.equals(table.node(10).status().membership().source()) ? 0 : 1;
            source = table.node(10).status().membership().source();
        }

        assertThat(changes).isEqualTo(2);
    }

    private <T> void assertAllAnswer(Function<Node, CompletableFuture<Answer<T>>> request, Duration time) {
        assertAllDone(IntStream.range(10, 30).mapToObj(table::node).map(request).toList(), time);
    }

    private <T> void assertAllDone(List<CompletableFuture<Answer<T>>> answers, Duration time) {
        table.advance(time);
        assertThat(answers).allMatch(answer -> answer.isDone() && answer.join() instanceof Answer.Done);
    }
}

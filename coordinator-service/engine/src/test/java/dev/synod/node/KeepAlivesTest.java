package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Thousands of sessions are renewed each second. A question to the president for each would cost a core. */
class KeepAlivesTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final Table table = new Table(3);
    private final AtomicInteger questions = new AtomicInteger();

    /** {@code synod lock} confirms its lock with one, and has the lock meanwhile. */
    @Test
    void oneAfterAQuietTimeWaitsForNoOthers() {
        var session = table.openSession();
        var follower = table.others(table.president()).getFirst();

        for (int round = 0; round < 3; round++) {
            table.advance(Duration.ofMillis(100));
            var lone = keepAlive(follower, session);
            table.advance(Duration.ofMillis(2));
            assertThat(lone).isDone();
        }
    }

    /** A follower at which a keep-alive waits for others, since it has just had one. */
    private Node busyFollower(SessionId session) {
        var follower = table.others(table.president()).getFirst();
        table.wait(keepAlive(follower, session));
        return follower;
    }

    @Test
    void manyShareAQuestionAndEachIsAnsweredSoon() {
        var session = table.openSession();
        var follower = busyFollower(session);
        table.lose(message -> {
            questions.addAndGet(message instanceof PeerMessage.AskPosition ? 1 : 0);
            return false;
        });

        var answers = new ArrayList<CompletableFuture<Answer<Boolean>>>();
        for (int millis = 0; millis < 200; millis++) {
            answers.add(keepAlive(follower, session));
            table.advance(Duration.ofMillis(1));
        }
        table.advance(Duration.ofMillis(105));

        assertThat(answers).allMatch(answer -> answer.join() instanceof Answer.Done<Boolean> done && done.value());
        assertThat(questions).hasValueBetween(1, 200 / 32 + 1);
    }

    /** If they waited, they would return together with yet more. In the end, all sessions would be renewed at once. */
    @Test
    void manyThatComeTogetherWaitForNoOthers() {
        var session = table.openSession();
        var follower = busyFollower(session);

        var together = Stream.generate(() -> keepAlive(follower, session)).limit(32).toList();
        table.advance(Duration.ofMillis(2));
        assertThat(together).allMatch(CompletableFuture::isDone);

        table.advance(Duration.ofMillis(50));
        var next = keepAlive(follower, session);
        table.advance(Duration.ofMillis(95));
        assertThat(next).as("waits for its own time, not for that of the group").isNotDone();
        table.advance(Duration.ofMillis(10));
        assertThat(next).isDone();
    }

    @Test
    void aSessionWithAShortTimeToLiveDoesNotWaitForTheOthers() {
        var patient = table.openSession();
        var brief = table.openSession(Duration.ofSeconds(1));
        var follower = busyFollower(patient);

        var first = keepAlive(follower, patient);
        var second = keepAlive(follower, brief);
        table.advance(Duration.ofMillis(15));

        assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
    }

    @Test
    void aReadDoesNotWaitForThem() {
        var session = table.openSession();
        var follower = busyFollower(session);

        var renewal = keepAlive(follower, session);
        var read = follower.read(state -> state.session(session).isPresent(), WITHIN);
        table.advance(Duration.ofMillis(2));

        assertThat(read).isDone();
        assertThat(renewal).isNotDone();
    }

    /** Otherwise one late client could make all sessions of its node expire while writes are slow. */
    @Test
    void aSessionThatIsBeingExpiredDelaysOnlyItsOwnAnswer() {
        var healthy = table.openSession();
        var late = table.openSession(Duration.ofSeconds(1));
        var follower = table.others(table.president()).getFirst();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Accept accept));
        table.advance(Duration.ofSeconds(2));

        var ofHealthy = keepAlive(follower, healthy);
        var ofLate = keepAlive(follower, late);
        table.advance(Duration.ofMillis(15));
        assertThat(ofHealthy).isCompletedWithValueMatching(answer -> isOpen(answer, true));
        table.advance(Duration.ofSeconds(1));
        assertThat(ofLate).isNotDone();

        table.lose(message -> false);
        assertThat(table.wait(ofLate)).matches(answer -> isOpen(answer, false));
    }

    private static boolean isOpen(Answer<Boolean> answer, Boolean expected) {
        return answer instanceof Answer.Done<Boolean> done && done.value().equals(expected);
    }

    private static CompletableFuture<Answer<Boolean>> keepAlive(Node node, SessionId session) {
        return node.keepAlive(session, (CoordinationState state) -> state.session(session).isPresent(), WITHIN);
    }
}

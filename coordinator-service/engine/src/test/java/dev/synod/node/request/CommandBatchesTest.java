package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.Node;
import dev.synod.node.Table;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A command that would only join a lock's queue goes with the next other one. Here a holds the lock, and b waits. */
class CommandBatchesTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final LockName LOCK = new LockName("ledger");

    private final Table table = new Table(3);
    private final SessionId session = table.openSession();
    private final Node president = table.president();
    private final Node follower = table.others(president).getFirst();

    /** How many decrees each Accept had, for each follower. */
    private final List<Integer> accepts = new ArrayList<>();

    @BeforeEach
    void queue() {
        table.wait(acquire(president, "a", LONG));
        table.wait(acquire(president, "b", LONG));
        table.lose(message -> {
            if (message instanceof PeerMessage.Consensus(Message.Accept accept)) {
                accepts.add(accept.decrees().size());
            }
            return false;
        });
    }

    private CompletableFuture<Answer<Outcome>> acquire(Node node, String hold, Duration wait) {
        return submit(node, new Command.Acquire(
                LOCK,
                new HoldName(hold),
                new Command.Owner.InSession(session),
                new LockMode.Exclusive(),
                Duration.ZERO,
                new Command.Waiting.AtMost(wait),
                new AttemptId(1)));
    }

    private CompletableFuture<Answer<Outcome>> release(Node node, String hold) {
        return submit(node, new Command.Release(LOCK, new HoldName(hold), Optional.empty()));
    }

    /** No time passes. */
    private CompletableFuture<Answer<Outcome>> submit(Node node, Command command) {
        var answer = node.submit(command, LONG);
        table.settle();
        return answer;
    }

    private List<String> queueAt(Node node) {
        var seen = (Answer.Done<List<HoldView>>) table.wait(node.read(state -> state.lock(LOCK).waiting(), LONG));
        return seen.value().stream().map(hold -> hold.hold().text()).toList();
    }

    @Test
    void aReleaseTakesThemAlongInTheirOrder() {
        var first = acquire(follower, "c", LONG);
        var second = acquire(president, "d", LONG);
        assertThat(accepts).isEmpty();

        assertThat(release(follower, "a")).isDone();

        assertThat(accepts).containsExactly(3, 3);
        assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
        assertThat(queueAt(follower)).containsExactly("c", "d");
    }

    @Test
    void aHeartbeatEndsTheDelay() {
        var queued = acquire(follower, "c", LONG);

        table.advance(Duration.ofMillis(50));

        assertThat(queued).isDone();
    }

    @Test
    void aShortWaitIsNotPostponed() {
        assertThat(acquire(follower, "c", Duration.ofMillis(100))).isDone();
    }

    /** Its client has lost the answer, and nobody else will release the lock. */
    @Test
    void theHoldersRepeatedRequestIsNotPostponed() {
        assertThat(acquire(follower, "a", LONG)).isDone();
    }

    @Test
    void theFirstInAQueueIsNotPostponed() {
        var unused = release(president, "a");

        assertThat(acquire(follower, "c", LONG)).isDone();
    }

    @Test
    void theDelayEndsIfEarlierDecreesEmptyTheQueue() {
        table.delay(Duration.ofMillis(1));
        var unused = release(president, "a");
        var queued = acquire(president, "c", LONG);

        table.advance(Duration.ofMillis(4));

        assertThat(queued).isDone();
    }

    @Test
    void theNextPresidentProposesWhatWasPostponed() {
        var queued = acquire(follower, "c", LONG);
        assertThat(accepts).isEmpty();

        table.kill(president.status().self());

        assertThat(table.wait(queued)).isInstanceOf(Answer.Done.class);
        assertThat(queueAt(follower)).containsExactly("b", "c");
    }
}

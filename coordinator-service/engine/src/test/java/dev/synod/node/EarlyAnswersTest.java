package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In one turn, a node learns that a command is chosen, and votes for the next. Which of the two waits for the sync? */
class EarlyAnswersTest {

    private static final Duration HOP = Duration.ofMillis(5);

    private final Table table = new Table(3);
    private Node president;
    private Node follower;

    @BeforeEach
    void elect() {
        table.advance(Duration.ofSeconds(2));
        president = table.president();
        follower = table.others(president).getFirst();
        table.delay(HOP);
    }

    @Test
    void aPresidentAnswersBeforeItSyncsTheNextBatch() {
        var syncsAtAnswer = submit(president).thenApply(answer -> syncs(president));
        table.settle();
        long before = syncs(president);
        advanceUntilJustBefore(2);

        var next = submit(president);
        table.advance(Duration.ofMillis(1));

        assertThat(syncsAtAnswer).isCompletedWithValue(before);
        assertThat(table.wait(next)).isInstanceOf(Answer.Done.class);
    }

    @Test
    void aFollowerAnswersBeforeItSyncsItsNextVote() {
        long before = syncs(follower);
        var syncsAtAnswer = voteWithNews().thenApply(answer -> syncs(follower));

        table.advance(HOP);

        assertThat(syncsAtAnswer).isCompletedWithValue(before + 1);
    }

    /** The port's event loop asks for it with each batch of commands, and must not wait for the sync either. */
    @Test
    void theAppliedPositionIsKnownBeforeTheTurnEnds() {
        var answer = voteWithNews();
        var appliedAtAnswer = answer.thenApply(done -> follower.applied());

        table.advance(HOP);

        assertThat(appliedAtAnswer).isCompletedWithValue(((Answer.Done<?>) answer.join()).position());
    }

    @Test
    void theVoteStillWaitsForItsSyncAndTheNextTurnIsDueAtOnce() {
        var answer = voteWithNews();
        var votes = new ArrayList<PeerMessage>();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Accepted vote) && !votes.add(message));
        table.advance(HOP);
        long before = syncs(follower);

        assertThat(answer).isDone();
        assertThat(votes).as("only that of the follower without clients").hasSize(1);
        assertThat(follower.dueNanos()).isEqualTo(follower.status().lastTurnNanos());

        follower.turn();

        assertThat(syncs(follower)).isEqualTo(before + 1);
        assertThat(votes).hasSize(2);
    }

    /** Returns the follower's command. The news that it is chosen is on its way, with the next proposal. */
    private CompletableFuture<Answer<Outcome>> voteWithNews() {
        var answer = submit(follower);
        table.settle();
        advanceUntilJustBefore(3);
        var unused = submit(president);
        table.advance(Duration.ofMillis(1));
        return answer;
    }

    private void advanceUntilJustBefore(int hops) {
        table.advance(HOP.multipliedBy(hops).minusMillis(1));
    }

    private static long syncs(Node node) {
        return Arrays.stream(node.counters().syncs().counts()).sum();
    }

    private static CompletableFuture<Answer<Outcome>> submit(Node node) {
        var opening = new Command.OpenSession(new ProcessName("web"), Duration.ofHours(1), Map.of(), Optional.empty());
        return node.submit(opening, Duration.ofSeconds(2));
    }
}

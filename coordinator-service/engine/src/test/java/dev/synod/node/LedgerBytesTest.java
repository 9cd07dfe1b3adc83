package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.paxos.MessageLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Few large commands fill the memory as well as many small ones do. */
class LedgerBytesTest {

    private static final Duration WITHIN = Duration.ofSeconds(20);

    /** The size of the ledger that causes a snapshot. */
    private static final long BOUND = 1 << 20;

    private static final int EVENT = 20_000;

    /** Commands are proposed together until they have so many bytes. */
    private static final int MESSAGE = 1 << 16;

    private final Table table = new Table(
            3,
            3,
            new Limits(
                    20_000, 512, 2_048, 20_000, new NodeSettings.Ledger(50_000, BOUND, 10_000), 8,
                    new MessageLimits(MESSAGE, 1 << 18)));

    @Test
    void causeSnapshotsLongBeforeThereAreManySlots() {
        var session = table.openSession();
        for (int round = 0; round < 20; round++) {
            publish(session, 20).forEach(answer -> assertThat(table.wait(answer)).isInstanceOf(Answer.Done.class));
            table.advance(Duration.ofMillis(100));
            assertThat(largestLedger()).isLessThan(2 * BOUND);
        }
    }

    /** A snapshot takes longer than the next ones need to arrive: the president waits, and goes on afterwards. */
    @Test
    void waitForASlowSnapshot() {
        var session = table.openSession();
        table.holdBackground();
        var answers = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        for (int round = 0; round < 20; round++) {
            answers.addAll(publish(session, 12));
            table.advance(Duration.ofMillis(300));
            assertThat(largestLedger()).isLessThan(2 * BOUND + 2 * MESSAGE);
        }
        assertThat(answers).anyMatch(answer -> !answer.isDone());
        table.releaseBackground();

        answers.forEach(answer -> assertThat(table.wait(answer)).isNotNull());
        assertThat(table.wait(publish(session, 1).getFirst())).isInstanceOf(Answer.Done.class);
    }

    @Test
    void areRefusedAsOverloadIfTheyWaitForRoomTooLong() {
        var session = table.openSession();
        table.journal(table.president().status().self()).refuseSnapshots();

        assertThatWaitingEndsAsOverload(session);
    }

    @Test
    void areRefusedAsOverloadIfTheyWaitForASnapshotTooLong() {
        var session = table.openSession();
        table.holdBackground();

        assertThatWaitingEndsAsOverload(session);
    }

    /** The voters answer, so "no quorum" would send an operator the wrong way. */
    private void assertThatWaitingEndsAsOverload(SessionId session) {
        var answers = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        for (int round = 0; round < 12; round++) {
            answers.addAll(publish(session, 12, Duration.ofMillis(250)));
            table.advance(Duration.ofMillis(300));
        }

        assertThat(answers)
                .<Class<?>>map(answer -> answer.join().getClass())
                .containsOnly(Answer.Done.class, Answer.Overloaded.class);
    }

    /** One node cannot make snapshots: it takes no more, and the others go on. */
    @Test
    void doNotFillANodeWhoseSnapshotsFail() {
        var session = table.openSession();
        var follower = table.others(table.president()).getFirst();
        table.holdBackground(follower.status().self());
        for (int round = 0; round < 30; round++) {
            publish(session, 20).forEach(answer -> assertThat(table.wait(answer)).isInstanceOf(Answer.Done.class));
            table.advance(Duration.ofMillis(100));
        }
        assertThat(follower.status().storage().ledgerBytes()).isLessThan(4 * BOUND);
        table.releaseBackground();

        table.advance(Duration.ofSeconds(5));
        assertThat(follower.status().ready()).isTrue();
    }

    /** It could not apply them, so their clients would wait in vain, and not know whether they took effect. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void makeANodeWithAFullDiskRefuseRequestsAtOnce(boolean hasRoomForVotes) {
        var session = table.openSession();
        var follower = table.others(table.president()).getFirst();
        table.fillDisk(follower.status().self(), !hasRoomForVotes);
        table.journal(follower.status().self()).refuseSnapshots();
        for (int round = 0; round < 30; round++) {
            publish(session, 20).forEach(answer -> assertThat(table.wait(answer)).isInstanceOf(Answer.Done.class));
            table.advance(Duration.ofMillis(100));
        }
        var harmless = new Command.BreakLock(new LockName("a"));

        assertThat(table.wait(follower.submit(harmless, Duration.ofSeconds(5))))
                .isInstanceOfSatisfying(
                        Answer.NotServing.class, refused -> assertThat(refused.reason()).contains("disk is full"));
        assertThat(table.wait(follower.readLocally(state -> true))).as("for doctor").isInstanceOf(Answer.Done.class);

        table.fillDisk(follower.status().self(), false);
        table.journal(follower.status().self()).takeSnapshots();
        table.advance(Duration.ofSeconds(10));
        assertThat(table.wait(follower.submit(harmless, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    /** A disk may have room for votes and none for a snapshot. Its president would propose nothing, and preside on. */
    @Test
    void areLeftToAnotherPresidentWhereSnapshotsFail() {
        var session = table.openSession();
        var president = table.president();
        table.journal(president.status().self()).refuseSnapshots();
        for (int round = 0; round < 30; round++) {
            publish(session, 20);
            table.advance(Duration.ofMillis(500));
        }

        assertThat(table.president()).isNotSameAs(president);
        table.advance(WITHIN);
        assertThat(table.wait(publish(session, 1).getFirst())).isInstanceOf(Answer.Done.class);
    }

    /** What waits for a president that does not answer is bounded by its size, and small commands still find room. */
    @Test
    void areRefusedWhenTooManyWait() {
        var session = table.openSession();
        table.all().forEach(node -> table.silence(node.status().self()));
        var waiting = publish(session, 200);
        table.settle();

        assertThat(waiting.stream().filter(answer -> !answer.isDone()).count() * EVENT).isLessThan(1 << 20);
        var release = table.president().submit(new Command.BreakLock(new LockName("a")), WITHIN);
        table.settle();
        assertThat(release).isNotDone();
    }

    private long largestLedger() {
        return table.all().stream().mapToLong(node -> node.status().storage().ledgerBytes()).max().orElseThrow();
    }

    private List<CompletableFuture<Answer<Outcome>>> publish(SessionId session, int times) {
        return publish(session, times, WITHIN);
    }

    private List<CompletableFuture<Answer<Outcome>>> publish(SessionId session, int times, Duration within) {
        var answers = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        for (int time = 0; time < times; time++) {
            var draft = new EventDraft(
                    "bulk", Optional.empty(), new EventContent.Json(new byte[EVENT]), List.of());
            var publish = new Command.Publish(session, new TopicName("bulk"), List.of(draft), Optional.empty());
            answers.add(table.president().submit(publish, within));
        }
        return answers;
    }
}

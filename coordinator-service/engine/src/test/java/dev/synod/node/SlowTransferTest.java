package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A new member gets a snapshot of 4 MB through a link of 1 MiB a second, while a client writes as fast as it may. */
class SlowTransferTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final NodeId JOINING = new NodeId(4);

    private static final Command SMALL_COMMAND = new Command.BreakLock(new LockName("ledger"));

    private final Table table = new Table(3, 3, LargeEvents.snapshotAfter(2 << 20));

    /** If the ledger were full before, it would get another snapshot, and begin again for ever. */
    @Test
    void itGetsThereAndEachWriteIsDone() {
        var session = joinACluster();

        var writing = publish(session, "busy", 1);
        for (long seconds = 0; !isReadyAndVotes(); seconds++) {
            assertThat(seconds).as("seconds").isLessThan(20);
            for (int i = 0; i < 50; i++) {
                table.advance(Duration.ofMillis(20));
                if (writing.isDone()) {
                    assertThat(writing.join()).isInstanceOf(Answer.Done.class);
                    writing = publish(session, "busy", 1);
                }
            }
        }
    }

    /**
     * Clients do not wait for an observer, so the ledger fills before it has caught up. Its source must keep the
     * decrees that it still needs.
     */
    @Test
    void anObserverGetsThereIfItsLinkIsFasterThanTheWrites() {
        var session = table.openSession();
        for (int topic = 0; topic < 2; topic++) {
            assertThat(table.wait(publish(session, "full" + topic, 10))).isInstanceOf(Answer.Done.class);
        }
        table.narrow(JOINING, 300_000);
        for (int step = 0; step < 20 || !table.node(JOINING.number()).status().ready(); step++) {
            assertThat(step).as("half seconds").isLessThan(100);
            if (step == 13) {
                table.start(JOINING);
            }
            var writing = publish(session, "busy", 1);
            var deleting = table.president().submit(new Command.DeleteTopic(new TopicName("busy")), WITHIN);
            table.advance(Duration.ofMillis(500));
            assertThat(List.of(writing, deleting)).allMatch(CompletableFuture::isDone);
        }
    }

    /** A president slows down clients while its ledger is large, so it must not keep that large for an observer. */
    @Test
    void aPresidentKeepsNoDecreesForAnObserverThatLags() {
        var alone = new Table(1, 1, LargeEvents.snapshotAfter(2 << 20));
        var session = alone.openSession();
        alone.start(JOINING);
        alone.advance(Duration.ofSeconds(3));
        alone.narrow(JOINING, 300_000);

        while (alone.president().status().storage().lastSnapshot().number() == 0) {
            assertThat(alone.wait(LargeEvents.publish(alone.president(), session, "busy", 1)))
                    .isInstanceOf(Answer.Done.class);
            alone.advance(Duration.ofMillis(100));
        }

        assertThat(alone.president().status().storage().ledgerBytes()).isLessThan(500_000);
    }

    /**
     * All voters take a snapshot at the same decree, and that may make an observer's source late. With a snapshot from
     * its next source, a sidecar had the state in memory three times.
     */
    @Test
    void anObserverThatMissedTheDecreeThatCausedASnapshotNeedsNone() {
        var session = table.openSession();
        table.start(JOINING);
        table.advance(Duration.ofSeconds(3));
        for (int event = 0; event < 20; event++) {
            assertThat(table.wait(publish(session, "busy", 1))).isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofSeconds(1));
        var observer = table.node(JOINING.number());
        var parts = new ArrayList<PeerMessage>();
        table.lose(message -> message instanceof PeerMessage.Part && !parts.add(message));
        var voters = table.others(observer).stream().map(voter -> voter.status().self()).toList();
        var source = observer.status().membership().source().orElseThrow();

        voters.forEach(voter -> table.cut(voter, JOINING));
        assertThat(table.wait(publish(session, "busy", 1))).isInstanceOf(Answer.Done.class);
        table.advance(Duration.ofSeconds(3));
        assertThat(table.president().status().storage().lastSnapshot())
                .isGreaterThan(observer.status().appliedThrough());
        voters.stream().filter(voter -> !voter.equals(source)).forEach(voter -> table.mend(voter, JOINING));
        table.advance(Duration.ofSeconds(5));

        assertThat(observer.status().appliedThrough()).isEqualTo(table.president().status().appliedThrough());
        assertThat(parts.size()).as("parts of a snapshot").isZero();
    }

    /** The president once took it for far behind, and let less and less through until its ledger was full. */
    @Test
    void afterwardsLargeCommandsNoLongerWait() {
        var session = table.openSession();
        var returning = leaveAVoterBehind(session);
        table.narrow(returning, 1 << 20);
        table.start(returning);
        table.advance(Duration.ofSeconds(8));
        assertThat(table.node(returning.number()).status().ready()).isTrue();

        for (int round = 0; round < 5; round++) {
            var writing = publish(session, "busy", 1);
            table.advance(Duration.ofMillis(100));
            assertThat(writing).as("round " + round).isDone();
        }
    }

    /** The president must hold large commands back, and small ones are usually requests for locks. */
    @Test
    void meanwhileSmallCommandsDoNotWaitForLargeOnes() {
        var session = joinACluster();
        table.advance(Duration.ofMillis(200));
        var president = table.president();
        var nodes = List.of(president, table.others(president).getFirst());
        var large = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        for (int number = 0; number < 8; number++) {
            large.add(LargeEvents.publish(nodes.get(number % 2), session, "busy", 10));
        }
        table.advance(Duration.ofMillis(100));

        for (int round = 0; round < 20; round++) {
            var answers = nodes.stream().map(node -> node.submit(SMALL_COMMAND, WITHIN)).toList();
            table.advance(Duration.ofMillis(100));
            assertThat(answers).as("round " + round).allMatch(CompletableFuture::isDone);
        }
        assertThat(isReadyAndVotes()).as("it still learns").isFalse();
        assertThat(large).as("large ones wait").anyMatch(answer -> !answer.isDone());
    }

    /** The president slows down clients by the progress that it sees, and once saw none for 10 s. */
    @Test
    void aVoterTurnsFromAFollowersSnapshotToThePresidents() {
        var session = table.openSession();
        var returning = leaveAVoterBehind(session);
        var president = table.president().status().self();
        var asked = new ArrayList<Long>();
        table.lose(message -> message instanceof PeerMessage.AskPart ask && !asked.add(ask.offset()));
        table.narrow(returning, 1 << 20);
        table.cut(president, returning);
        table.start(returning);
        for (int step = 0; step < 200 && asked.isEmpty(); step++) {
            table.advance(Duration.ofMillis(50));
        }
        long second = asked.getFirst();

        table.mend(president, returning);
        table.advance(Duration.ofSeconds(8));

        assertThat(asked).as("once from each source").filteredOn(offset -> offset == second).hasSize(2);
        assertThat(table.node(returning.number()).status().ready()).isTrue();
    }

    /** With one part in each round trip, it would not be there yet. */
    @Test
    void aFastLinkToAFarNodeCarriesSeveralPartsAtOnce() {
        var returning = leaveAVoterBehind(table.openSession());
        table.delay(Duration.ofMillis(40));

        table.start(returning);
        table.advance(Duration.ofMillis(1_500));

        assertThat(table.node(returning.number()).status().storage().lastSnapshot().number()).isPositive();
    }

    private NodeId leaveAVoterBehind(SessionId session) {
        var voter = table.others(table.president()).getFirst().status().self();
        table.kill(voter);
        for (int topic = 0; topic < 4; topic++) {
            assertThat(table.wait(publish(session, "full" + topic, 10))).isInstanceOf(Answer.Done.class);
        }
        return voter;
    }

    private SessionId joinACluster() {
        table.advance(Duration.ofSeconds(2));
        var session = table.openSession();
        for (int topic = 0; topic < 4; topic++) {
            assertThat(table.wait(publish(session, "full" + topic, 10))).isInstanceOf(Answer.Done.class);
        }
        var added = table.president().administer(new AdminRequest.Add(JOINING, "host:7172"), WITHIN);
        assertThat(table.wait(added)).isInstanceOf(Answer.Done.class);
        table.narrow(JOINING, 1 << 20);
        table.start(JOINING);
        return session;
    }

    private boolean isReadyAndVotes() {
        var status = table.node(JOINING.number()).status();
        return status.ready() && status.membership().voting();
    }

    private CompletableFuture<Answer<Outcome>> publish(SessionId session, String topic, int events) {
        return LargeEvents.publish(table.president(), session, topic, events);
    }
}

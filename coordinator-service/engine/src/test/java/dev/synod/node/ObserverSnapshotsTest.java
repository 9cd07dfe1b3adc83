package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An observer has little memory and no disk, so it encodes its state only for others. */
class ObserverSnapshotsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final NodeId OBSERVER = new NodeId(7);
    private static final Limits SMALL = new Limits(
            20_000, 512, 64, 20_000, new Ledger(100, 1L << 20, 50), 1, Limits.STANDARD.messages());

    private final Table table = new Table(3, 3, SMALL);

    /** It begins with a voter's snapshot. */
    ObserverSnapshotsTest() {
        table.openSession();
        work();
        table.start(OBSERVER);
        table.journal(OBSERVER).makeTransient();
        table.advance(WITHIN);
    }

    private void work() {
        for (int i = 0; i < 330; i++) {
            table.wait(table.president().submit(new Command.BreakLock(new LockName("a")), WITHIN));
        }
        table.advance(Duration.ofSeconds(1));
    }

    @Test
    void itTruncatesItsLedgerWithoutASnapshotAndMakesOneIfAPeerAsks() {
        var first = table.journal(OBSERVER).snapshot().orElseThrow();
        work();
        var observer = table.node(OBSERVER.number());
        assertThat(observer.status().storage().lastSnapshot().number()).isGreaterThan(first.through().number() + 200);
        assertThat(table.journal(OBSERVER).snapshot()).containsSame(first);

        var parts = new ArrayList<PeerMessage.Part>();
        table.lose(message -> message instanceof PeerMessage.Part part && parts.add(part));
        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());
        observer.received(new NodeId(8), new PeerMessage.Follow(
                first.through(), Optional.empty(), Optional.empty(), levels, SMALL.capacity(),
                Optional.empty(), true));
        table.advance(Duration.ofSeconds(1));

        assertThat(parts.getFirst().bytes()).isEqualTo(table.wait(table.president().snapshot()).bytes());
    }

    /** It believes its source, and keeps that ledger when it becomes a voter. */
    @Test
    void aNodeWithADiskIsNotSentToAnObserver() {
        var voter = table.others(table.president()).getFirst();
        table.kill(OBSERVER);
        var redirects = new ArrayList<PeerMessage.Elsewhere>();
        table.lose(message -> message instanceof PeerMessage.Elsewhere redirect && redirects.add(redirect));
        follow(voter, 8, Optional.empty());

        follow(voter, 9, Optional.empty());
        assertThat(redirects).as("for another observer").hasSize(1);

        follow(voter, 10, Optional.of(new DiskId(10)));
        assertThat(redirects).hasSize(1);
        assertThat(voter.status().readers()).isEqualTo(2);
    }

    private void follow(Node source, int reader, Optional<DiskId> disk) {
        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());
        var address = Optional.of("node-" + reader + ":7172");
        var follow = new PeerMessage.Follow(Slot.ZERO, address, disk, levels, SMALL.capacity(),
                Optional.empty(), true);
        source.received(new NodeId(reader), follow);
        table.advance(Duration.ofMillis(10));
    }

    /** The snapshot may hide the decree of a new president, who knows nothing of the read. */
    @Test
    void itAsksForOpenReadsAgainAfterASnapshot() {
        var observer = table.node(OBSERVER.number());
        var voters = table.others(observer).stream().map(node -> node.status().self()).toList();
        voters.forEach(voter -> table.cut(voter, OBSERVER));
        table.advance(Duration.ofMinutes(1)); // until the voters keep no decrees for it
        work();
        var missed = table.president().status().appliedThrough();
        table.holdBackground(OBSERVER); // so it cannot decode the snapshot yet
        voters.forEach(voter -> table.mend(voter, OBSERVER));
        table.advance(WITHIN);
        table.lose(PeerMessage.AskPosition.class::isInstance);
        var read = observer.read(state -> 1, WITHIN);
        table.settle();
        assertThat(observer.status().appliedThrough()).isLessThan(missed);

        table.lose(message -> false);
        table.releaseBackground();
        table.advance(Duration.ofMillis(100));

        assertThat(read).isCompletedWithValueMatching(Answer.Done.class::isInstance);
    }
}

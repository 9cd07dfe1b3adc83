package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Snapshot;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founding;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A restored snapshot is older than the founding. So it does not name the new cluster's disks. */
class RestoredClusterTest {

    private static final NodeId OBSERVER = new NodeId(9);
    private static final SessionId OLD = SessionId.parse("old@7");

    private final Table table = new Table(3, 0);

    @Test
    void anObserverLearnsTheConfigurationOfTheFounding() {
        List.of(1, 2, 3).forEach(this::restore);
        table.advance(Duration.ofSeconds(2));

        table.start(OBSERVER);

        assertThatTheObserverIsOfThisCluster();
    }

    @Test
    void alsoIfItAsksBeforeTheFounding() {
        List.of(1, 2).forEach(this::restore);
        table.start(OBSERVER);
        table.advance(Duration.ofSeconds(5));
        assertThat(table.node(9).status().appliedThrough()).isEqualTo(Slot.ZERO);

        restore(3);

        assertThatTheObserverIsOfThisCluster();
    }

    /** It never gets the founding record. So it must not apply decrees by the feature level of its backup. */
    @Test
    void aVoterThatWasLeftOutAppliesAllCommands() {
        List.of(1, 2).forEach(this::restore);
        table.advance(Duration.ofSeconds(1));
        assertThat(table.wait(table.node(1).found(Set.of(new NodeId(3))))).isEqualTo(new AdminDecision.Accepted());
        table.advance(Duration.ofSeconds(2));
        var session = table.openSession();

        restore(3);
        table.advance(Duration.ofSeconds(5));

        assertThat(table.node(3).status().membership().voting()).isTrue();
        assertThatItKnows(3, session);
    }

    @Test
    void aBackupOfLevel11BeginsAtTheFoundersClockAndAtTheNewestLevel() {
        table.setDate(new NodeId(1), 5_000);
        List.of(1, 2, 3).forEach(this::restore);
        table.advance(Duration.ofSeconds(2));
        table.kill(new NodeId(2));
        table.start(new NodeId(2));

        var session = table.openSession();

        assertThat(session.opened().number()).isBetween(5_000L, 5_010L);
        assertThatItKnows(2, session);
        assertThat(table.node(2).firstPositions()).hasToString("5000,1");
        assertThat(table.president().status().membership().governing().level()).isEqualTo(FeatureLevel.NEWEST);
    }

    /** The old cluster has issued tokens since the backup. */
    @Test
    void aClockBehindTheBackupMakesTheLedgerLeap() {
        table.setDate(new NodeId(1), 900);
        List.of(1, 2, 3).forEach(this::restore);
        table.advance(Duration.ofSeconds(2));

        assertThat(table.openSession().opened().number()).isGreaterThan(Founding.LEAP);
    }

    @Test
    void aSessionOfTheBackupEndsAfterOneTimeToLiveAlthoughItsClientRenewsIt() {
        List.of(1, 2, 3).forEach(this::restore);
        var isOpen = new ArrayList<Object>();

        for (int second = 1; second <= 12; second++) {
            table.advance(Duration.ofSeconds(1));
            var answer = table.node(2).keepAlive(OLD, state -> state.session(OLD).isPresent(), Duration.ofSeconds(5));
            isOpen.add(((Answer.Done<Boolean>) table.wait(answer)).value());
        }

        assertThat(isOpen.subList(0, 9)).containsOnly(true);
        assertThat(isOpen.getLast()).isEqualTo(false);
    }

    private void assertThatItKnows(int node, SessionId session) {
        var seen = table.node(node).read(state -> state.session(session).isPresent(), Duration.ofSeconds(5));
        assertThat(table.wait(seen))
                .isInstanceOfSatisfying(Answer.Done.class, done -> assertThat(done.value()).isEqualTo(true));
    }

    private void restore(int node) {
        var members = Configuration.founding(
                new TreeMap<>(Map.of(new NodeId(1), "a:1", new NodeId(2), "b:1", new NodeId(3), "c:1")));
        var state = new CoordinationState();
        var open = new Command.OpenSession(OLD.process(), Duration.ofSeconds(10), Map.of(), Optional.empty());
        state.apply(OLD.opened(), Instant.EPOCH, open);
        var backup = new SnapshotContents(SnapshotMetadata.of(members), state);
        var raised = backup.raised(new Slot(1_000), members);
        var journal = new ReplayableJournal();
        assertThat(journal.storeSnapshot(new Snapshot(raised.through(), SnapshotCodec.encode(raised)))).isTrue();
        assertThat(journal.compactTo(raised.through(), List.of())).isTrue();
        table.restore(new NodeId(node), journal);
    }

    private void assertThatTheObserverIsOfThisCluster() {
        table.advance(Duration.ofSeconds(5));

        assertThatItKnows(9, table.openSession());
        var known = table.node(9).status().membership().governing();
        assertThat(known.hasDisks()).isTrue();
        assertThat(known).isEqualTo(table.president().status().membership().governing());
    }
}

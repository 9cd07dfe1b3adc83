package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A restored snapshot is older than the founding. It names neither the new cluster's disks nor its feature level. */
class RestoredClusterTest {

    private static final NodeId OBSERVER = new NodeId(9);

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

    private void restore(int node) {
        var members = Configuration.founding(
                new TreeMap<>(Map.of(new NodeId(1), "a:1", new NodeId(2), "b:1", new NodeId(3), "c:1")));
        var backup = new SnapshotContents(SnapshotMetadata.of(members), new CoordinationState());
        var raised = backup.raised(new Slot(1_000), members);
        var journal = new ReplayableJournal();
        assertThat(journal.storeSnapshot(new Snapshot(raised.through(), SnapshotCodec.encode(raised)))).isTrue();
        assertThat(journal.compactTo(raised.through(), List.of())).isTrue();
        table.restore(new NodeId(node), journal);
    }

    private void assertThatTheObserverIsOfThisCluster() {
        table.advance(Duration.ofSeconds(5));
        var session = table.openSession();

        var seen = table.node(9).read(state -> state.session(session).isPresent(), Duration.ofSeconds(5));

        assertThat(table.wait(seen)).isInstanceOfSatisfying(Answer.Done.class, done -> assertThat(done.value())
                .as("it applies commands of the founding's feature level")
                .isEqualTo(true));
        var known = table.node(9).status().membership().governing();
        assertThat(known.hasDisks()).isTrue();
        assertThat(known).isEqualTo(table.president().status().membership().governing());
    }
}

package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founding;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where does the ledger of a new cluster begin? */
class FirstPositionTest {

    private static final long NOW = 1_799_000_000_000_000L;

    private final Table table = new Table(3, 0);

    @Test
    void atTheFoundersClockOnAllNodesAlsoAfterARestart() {
        found(NOW);
        var session = table.openSession();
        table.start(new NodeId(9));
        for (int node = 1; node <= 3; node++) {
            table.kill(new NodeId(node));
            table.setDate(new NodeId(node), 2 * NOW);
            table.start(new NodeId(node));
        }
        table.advance(Duration.ofSeconds(5));

        assertThat(session.opened().number()).isBetween(NOW, NOW + 10);
        assertThat(table.all()).hasSize(4).allSatisfy(node -> {
            assertThat(node.firstPositions().all()).containsExactly(NOW);
            assertThat(node.status().appliedThrough().number()).isBetween(session.opened().number(), NOW + 20);
            assertThat(node.status().storage().lastSnapshot().number()).isBetween(NOW - 1, NOW + 20);
        });
    }

    @Test
    void atSlotOneIfAMemberHasOnlyLevel11() {
        table.install(new NodeId(3), FeatureLevel.OLDEST);

        found(NOW);

        assertThat(table.openSession().opened().number()).isLessThan(10);
    }

    @Test
    void belowWhatJsonCanHoldWhateverTheClockShows() {
        found(Long.MAX_VALUE);

        assertThat(table.president().firstPositions().first()).isEqualTo(Founding.LATEST).isLessThan(1L << 53);
    }

    private void found(long micros) {
        table.setDate(new NodeId(1), micros);
        table.setDate(new NodeId(2), NOW + 7_000_000);
        List.of(1, 2, 3).forEach(node -> table.start(new NodeId(node)));
        table.advance(Duration.ofSeconds(2));
    }
}

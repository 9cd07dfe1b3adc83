package dev.synod.server.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Cluster;
import dev.synod.coordination.StateMeter;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterMapperTest {

    private static final NodeId PRESIDENT = new NodeId(1);
    private static final Optional<Duration> JUST_NOW = Optional.of(Duration.ofMillis(25));
    private static final Configuration FOUNDERS = Configuration.founding(Founders.addresses(3));

    private Optional<NodeId> president = Optional.of(PRESIDENT);
    private Optional<String> obstacle = Optional.empty();
    private boolean isDiskFull;
    private final TreeMap<NodeId, NodeRelease> connected = new TreeMap<>();

    /** A follower counts no votes, so it knows the president's progress only from its heartbeats. */
    @Test
    void aFollowerShowsWhatItsPresidentHasAnnounced() {
        var members = members(
                new NodeId(2),
                NodeStatus.Role.FOLLOWING,
                new NodeStatus.Peer(PRESIDENT, JUST_NOW, Slot.ZERO, Duration.ZERO),
                new NodeStatus.Peer(new NodeId(3), Optional.empty(), Slot.ZERO, Duration.ZERO));

        assertThat(members).extracting(Cluster.Member::state).containsExactly("presiding", "following", "following");
        assertThat(members).extracting(Cluster.Member::chosenThrough).containsExactly(42L, 41L, 0L);
    }

    @Test
    void aFollowerShowsAVoterWithoutAConnectionAsUnreachable() {
        connect(1, 2);
        assertThat(stateOfNode3AtNode2()).isEqualTo("unreachable");

        connect(3);
        assertThat(stateOfNode3AtNode2()).isEqualTo("following");
    }

    /** Voters need not connect to it. */
    @Test
    void aNodeThatDoesNotVoteConcludesNothingFromAMissingConnection() {
        connect(1, 2);
        obstacle = Optional.of("its disk is new");

        assertThat(stateOfNode3AtNode2()).isEqualTo("following");
    }

    @Test
    void aPresidentDoesNotShowAVoterAsFollowingThatDoesNotVote() {
        var members = members(
                PRESIDENT,
                NodeStatus.Role.PRESIDING,
                new NodeStatus.Peer(new NodeId(2), JUST_NOW, new Slot(41), Duration.ofSeconds(1)),
                new NodeStatus.Peer(new NodeId(3), JUST_NOW, new Slot(41), Duration.ofSeconds(11)));

        assertThat(members).extracting(Cluster.Member::state).containsExactly("presiding", "following", "catching-up");
    }

    @Test
    void aVoterThatDoesNotVoteShowsItselfAsItsPresidentDoes() {
        obstacle = Optional.of("its disk is new");
        assertThat(ownState()).isEqualTo("catching-up");

        president = Optional.empty();
        assertThat(ownState()).as("also without a president").isEqualTo("catching-up");

        obstacle = Optional.empty();
        assertThat(ownState()).isEqualTo("following");
    }

    @Test
    void aVoterWithAFullDiskDoesNotShowItselfAsFollowing() {
        isDiskFull = true;

        assertThat(ownState()).isEqualTo("catching-up");
    }

    private void connect(int... nodes) {
        for (int node : nodes) {
            connected.put(new NodeId(node), new NodeRelease("1.0", 1));
        }
    }

    private String stateOfNode3AtNode2() {
        var third = new NodeStatus.Peer(new NodeId(3), Optional.empty(), Slot.ZERO, Duration.ZERO);
        return members(new NodeId(2), NodeStatus.Role.FOLLOWING, third).getLast().state();
    }

    private String ownState() {
        return members(new NodeId(2), NodeStatus.Role.FOLLOWING).getFirst().state();
    }

    private List<Cluster.Member> members(NodeId self, NodeStatus.Role role, NodeStatus.Peer... peers) {
        var facts = new ClusterSettings(
                "test", new TreeMap<>(), ClusterSettings.Door.OPEN, address -> {}, () -> connected);
        return new ClusterMapper(facts, status(self, role, List.of(peers))).cluster().members();
    }

    private NodeStatus status(NodeId self, NodeStatus.Role role, List<NodeStatus.Peer> peers) {
        var memory = new StateMeter.Memory(10, 100, 0);
        return new NodeStatus(
                self,
                role,
                president,
                new Ballot(7, PRESIDENT),
                new Slot(41),
                new Slot(41),
                new Slot(42),
                true,
                new NodeStatus.Membership(
                        FOUNDERS, FOUNDERS, obstacle.isEmpty(), true, Optional.empty(), obstacle, false),
                new NodeStatus.Storage(
                        new Slot(1), Slot.ZERO, 0, isDiskFull, false, false, false, Duration.ZERO, memory),
                peers,
                0,
                3,
                4,
                1_000);
    }
}

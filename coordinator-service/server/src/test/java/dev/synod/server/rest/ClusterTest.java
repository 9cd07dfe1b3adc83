package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.NodeStatus.Peer;
import dev.synod.node.port.NodeStatus.Role;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** The cluster as an instance shows it. */
@RestDoorTest
class ClusterTest {

    private static final Configuration FOUNDERS = Configuration.founding(Founders.addresses(5));
    private static final Slot CHOSEN = new Slot(10_000);
    private static final Optional<Duration> JUST_NOW = Optional.of(Duration.ofMillis(40));
    private static final Optional<Duration> LONG_AGO = Optional.of(Duration.ofSeconds(10));

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    @Test
    void theClusterShowsItself() {
        var cluster = http.get("/v1/cluster").is(200).json();

        assertThat(cluster.propertyNames())
                .containsExactly(
                        "clusterId",
                        "self",
                        "president",
                        "ballot",
                        "members",
                        "chosenThrough",
                        "appliedThrough",
                        "firstRetained",
                        "observers",
                        "level",
                        "memory",
                        "database");
        assertThat(cluster.path("memory").path("used").asLong()).isBetween(1L, 1L << 20);
        assertThat(cluster.path("memory").path("limit").asLong()).isEqualTo(64L << 20);
        assertThat(cluster.path("clusterId").asString()).isEqualTo("test");
        assertThat(cluster.path("president").asInt()).isEqualTo(1);
        assertThat(cluster.path("ballot").path("node").asInt()).isEqualTo(1);
        assertThat(cluster.path("members").size()).isEqualTo(1);
        var self = cluster.path("members").get(0);
        assertThat(self.propertyNames())
                .containsExactly(
                        "id", "address", "role", "state", "chosenThrough", "appliedThrough", "lastHeardMillis",
                        "release", "level");
        assertThat(self.path("state").asString()).isEqualTo("presiding");
        assertThat(self.path("address").asString()).isEqualTo("localhost:7172");
    }

    @Test
    void thePresidencyGoesToWhoHasItAlready() {
        assertThat(http.post("/v1/cluster/transfer", "{\"to\":1}").is(200).number("president")).isEqualTo(1);
        http.post("/v1/cluster/transfer", "{}").isInvalid("to");
    }

    @Test
    void thePresidentTellsWhoFollowsWhoLagsAndWhoIsGone() {
        coordinator.stands(standing(
                Role.PRESIDING,
                Optional.of(1),
                new Peer(new NodeId(2), JUST_NOW, CHOSEN, Duration.ZERO),
                new Peer(new NodeId(3), JUST_NOW, new Slot(5), Duration.ZERO),
                new Peer(new NodeId(4), LONG_AGO, CHOSEN, Duration.ZERO),
                new Peer(new NodeId(5), Optional.empty(), Slot.ZERO, Duration.ZERO)));

        assertThat(states()).containsExactly("presiding", "following", "catching-up", "unreachable", "unreachable");
        var gone = http.get("/v1/cluster").json().path("members").get(4);
        assertThat(gone.path("lastHeardMillis").isNull()).isTrue();
        assertThat(gone.path("appliedThrough").isNull()).isTrue();
    }

    @Test
    void whoFollowsTellsOnlyOfThePresident() {
        coordinator.stands(standing(
                Role.FOLLOWING,
                Optional.of(2),
                new Peer(new NodeId(2), JUST_NOW, CHOSEN, Duration.ZERO),
                new Peer(new NodeId(3), Optional.empty(), Slot.ZERO, Duration.ZERO)));

        assertThat(states()).containsExactly("following", "presiding", "following");
    }

    @Test
    void whoIsAloneTellsThatNobodyIsThere() {
        coordinator.stands(standing(
                Role.PROBING,
                Optional.empty(),
                new Peer(new NodeId(2), LONG_AGO, CHOSEN, Duration.ZERO),
                new Peer(new NodeId(3), Optional.empty(), Slot.ZERO, Duration.ZERO)));

        assertThat(states()).containsExactly("following", "unreachable", "unreachable");
        assertThat(http.get("/v1/cluster").json().path("president").isNull()).isTrue();
    }

    @Test
    void aTransferFailsIfAnotherNodeHasTakenOver() {
        coordinator.stands(standing(Role.FOLLOWING, Optional.of(2)));
        coordinator.rules(done(new AdminDecision.Accepted()));

        var refusal = http.post("/v1/cluster/transfer", "{\"to\":3}").is(ProblemType.MEMBER_CHANGE_REFUSED);

        assertThat(refusal.text("detail")).startsWith("Node 2 presides now, not node 3.");
    }

    @Test
    void anyNodeHasThePresidencyHandedOver() {
        coordinator.stands(standing(Role.FOLLOWING, Optional.of(2)));
        coordinator.rules(done(new AdminDecision.Accepted()));
        http.post("/v1/cluster/transfer", "{\"to\":2}").is(200);
        assertThat(coordinator.moved()).containsExactly(new AdminRequest.Transfer(Optional.of(new NodeId(2))));

        coordinator.rules(done(new AdminDecision.Declined("no node took over within 5 s. Check that node 3 runs")));
        assertThat(http.post("/v1/cluster/transfer", "{\"to\":3}")
                        .is(ProblemType.MEMBER_CHANGE_REFUSED)
                        .text("detail"))
                .isEqualTo("No node took over within 5 s. Check that node 3 runs.");
        coordinator.rules(new Answer.Unknown<>());
        http.post("/v1/cluster/transfer", "{\"to\":3}").is(ProblemType.UNKNOWN_OUTCOME);
        coordinator.rules(new Answer.NoQuorum<>());
        http.post("/v1/cluster/transfer", "{\"to\":3}").is(ProblemType.NO_QUORUM);
        http.post("/v1/cluster/transfer", "{\"to\":9}").is(ProblemType.NO_SUCH_MEMBER);
    }

    @Test
    void anyNodeHasTheUpgradeFinishedAndNamesTheObserversLeftBehind() {
        var behind = new TreeSet<>(List.of(new NodeId(1_000_017)));
        coordinator.rules(done(new AdminDecision.Accepted(1, behind)));
        assertThat(http.post("/v1/cluster/upgrade", "{}").is(200).json().toString())
                .isEqualTo("{\"level\":1,\"leftBehind\":[1000017]}");
        assertThat(coordinator.moved()).containsExactly(new AdminRequest.Upgrade());

        coordinator.rules(done(new AdminDecision.Declined("node 3 runs an older release")));
        assertThat(http.post("/v1/cluster/upgrade", "{}").is(ProblemType.MEMBER_CHANGE_REFUSED).text("detail"))
                .isEqualTo("Node 3 runs an older release.");
    }

    /** The president has proposed it, and lost its quorum. */
    @Test
    void anUpgradeThatIsNotChosenHasAnUnknownOutcome() {
        coordinator.stands(standing(Role.FOLLOWING, Optional.of(2)));
        coordinator.rules(done(new AdminDecision.Accepted(FOUNDERS.level() + 1, new TreeSet<>())));

        http.post("/v1/cluster/upgrade", "{}").is(ProblemType.UNKNOWN_OUTCOME);
    }

    private static Answer<AdminDecision> done(AdminDecision decision) {
        return new Answer.Done<>(decision, new Position(10_000));
    }

    private Stream<String> states() {
        return http.get("/v1/cluster").is(200).json().path("members").valueStream()
                .map(member -> member.path("state"))
                .map(JsonNode::asString);
    }

    private static NodeStatus standing(Role role, Optional<Integer> president, Peer... peers) {
        return standing(new NodeId(1), role, president, peers);
    }

    /** The status of a node in a cluster whose voters are 1 to 5. */
    static NodeStatus standing(NodeId self, Role role, Optional<Integer> president, Peer... peers) {
        boolean votes = FOUNDERS.isVoter(self);
        return new NodeStatus(
                self,
                role,
                president.map(NodeId::new),
                new Ballot(7, new NodeId(1)),
                CHOSEN,
                CHOSEN,
                CHOSEN,
                true,
                new NodeStatus.Membership(FOUNDERS, FOUNDERS, votes, true, Optional.empty(), Optional.empty(), false),
                new NodeStatus.Storage(
                        new Slot(1), Slot.ZERO, 0, false, false, false, false, Duration.ZERO,
                        new StateMeter.Memory(1, 2, 0)),
                List.of(peers),
                0,
                0,
                0,
                0);
    }
}

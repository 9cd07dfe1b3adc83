package dev.synod.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.StateMeter;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A node is live if its loop turns. Without a quorum, it is live and not ready. */
@Isolated("its output: other tests have the same")
class StandingTest {

    private static final Configuration FOUNDERS = Configuration.founding(Founders.addresses(3));
    private static final NodeId SELF = new NodeId(2);
    private static final NodeStatus FOLLOWING = standing(NodeStatus.Role.FOLLOWING, Optional.of(new NodeId(1)), true);
    private static final NodeStatus ALONE = standing(NodeStatus.Role.PROBING, Optional.empty(), false);

    @Nested
    class Health {

        @Test
        void withoutAQuorumIsLiveAndNotReady() {
            assertThat(new LoopHealth(() -> ALONE, () -> true, at(Duration.ofSeconds(1))).health().getStatus())
                    .isEqualTo(Status.UP);
            assertThat(new ClusterHealth(() -> ALONE).health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
        }

        @Test
        void withAPresidentHeardIsReadyAndNamesIt() {
            var health = new ClusterHealth(() -> FOLLOWING).health();

            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails()).containsEntry("president", 1).containsEntry("ballot", "7.1");
        }

        @Test
        void withoutRoomForItsJournalServesAndSaysWhatToDo() {
            var full = new StorageHealth(() -> keeping(FOLLOWING, true, false), Optional.empty()).health();

            assertThat(full.getStatus()).isEqualTo(Status.UP);
            assertThat(full.getDetails()).containsEntry("reason", "disk-full");
            assertThat(String.valueOf(full.getDetails().get("sentence")))
                    .contains("Free space", "synod.node.data-dir", "synod.journal.url");
            assertThat(new StorageHealth(() -> FOLLOWING, Optional.empty()).health().getStatus())
                    .isEqualTo(Status.UP);
        }

        @Test
        void countsAsAVoterOnlyWhileItVotes() {
            assertThat(voting(FOLLOWING, _ -> true).health().getStatus()).isEqualTo(Status.UP);
            assertThat(List.of(
                            keeping(FOLLOWING, true, false),
                            membership(FOLLOWING, FOUNDERS, false),
                            membership(FOLLOWING, FOUNDERS.without(SELF), true)))
                    .allSatisfy(status -> assertThat(voting(status, _ -> true).health().getStatus())
                            .isEqualTo(Status.OUT_OF_SERVICE));
        }

        @Test
        void afterItsStartCountsWhenItHasMetTheOtherVotersAndAlsoIfOneStopsThen() {
            var connected = new HashSet<>(Set.of(new NodeId(1)));
            var health = voting(FOLLOWING, connected::contains);
            assertThat(health.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);

            connected.add(new NodeId(3));
            assertThat(health.health().getStatus()).isEqualTo(Status.UP);

            connected.remove(new NodeId(3));
            assertThat(health.health().getStatus()).isEqualTo(Status.UP);
        }

        @Test
        void besideAVoterThatIsDownCountsAtOnceAsPresidentAndElseAfterNamesHaveExpired() {
            var presiding = standing(NodeStatus.Role.PRESIDING, Optional.of(SELF), true);
            assertThat(voting(presiding, _ -> false).health().getStatus()).isEqualTo(Status.UP);

            var now = new AtomicReference<>(Duration.ZERO);
            var following = new VotingHealth(() -> FOLLOWING, new NodeId(1)::equals, at(now::get));
            now.set(Duration.ofSeconds(35));
            assertThat(following.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
            now.set(Duration.ofSeconds(41));
            assertThat(following.health().getStatus()).isEqualTo(Status.UP);
        }

        private VotingHealth voting(NodeStatus status, Predicate<NodeId> connected) {
            return new VotingHealth(() -> status, connected, at(Duration.ZERO));
        }

        @Test
        void warnsIfTheFirstNodeOfAGrownClusterWouldFoundAnother() {
            var ofOne = membership(FOLLOWING, FOUNDERS.without(new NodeId(1)).without(new NodeId(3)), true);

            assertThat(new GrownClusterProblems(true, () -> ofOne).problems()).isEmpty();
            assertThat(new GrownClusterProblems(false, () -> FOLLOWING).problems()).isEmpty();
            assertThat(new GrownClusterProblems(true, () -> FOLLOWING).problems())
                    .singleElement()
                    .asString()
                    .contains("may-found-again", "synod.cluster.alone");
        }

        @Test
        void withADamagedJournalIsDownWithTheSentenceThatWasFound() {
            var keeping = new StorageHealth(() -> FOLLOWING, Optional.of("it is torn"));
            var health = keeping.health();

            assertThat(health.getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.getDetails()).containsEntry("reason", "journal-damaged");
            assertThat(health.getDetails()).containsEntry("sentence", "it is torn");
            assertThat(keeping.problems()).singleElement().satisfies(problem ->
                    assertThat(problem.text()).isEqualTo("it is torn"));
        }

        @Test
        void withALoopThatNoLongerTurnsIsDown() {
            assertThat(new LoopHealth(() -> FOLLOWING, () -> true, at(Duration.ofSeconds(11))).health().getStatus())
                    .isEqualTo(Status.DOWN);
        }

        @Test
        void withALoopThatHasEndedIsDownAtOnce() {
            assertThat(new LoopHealth(() -> FOLLOWING, () -> false, at(Duration.ZERO)).health().getStatus())
                    .isEqualTo(Status.DOWN);
        }

        private NodeClock at(Duration sinceTheLastTurn) {
            return at(() -> sinceTheLastTurn);
        }

        private NodeClock at(Supplier<Duration> sinceTheLastTurn) {
            return new NodeClock() {
                @Override
                public long nanos() {
                    return FOLLOWING.lastTurnNanos() + sinceTheLastTurn.get().toNanos();
                }

                @Override
                public Instant wall() {
                    return Instant.EPOCH;
                }
            };
        }
    }

    @Nested
    class Meters {

        @Test
        void tellHowTheNodeStandsInTheWordsOfTheDesign() {
            var registry = new SimpleMeterRegistry();
            new StatusMetrics(() -> FOLLOWING, () -> 11).bindTo(registry);

            assertThat(registry.get("synod.slots.chosen").functionCounter().count()).isEqualTo(31);
            assertThat(registry.get("synod.slots.applied").gauge().value()).isEqualTo(40);
            assertThat(registry.get("synod.ballot.round").gauge().value()).isEqualTo(7);
            assertThat(registry.get("synod.presiding").gauge().value()).isZero();
            assertThat(registry.get("synod.ready").gauge().value()).isOne();
            assertThat(registry.get("synod.mailbox.depth").gauge().value()).isEqualTo(3);
            assertThat(registry.get("synod.requests.pending").gauge().value()).isEqualTo(4);
            assertThat(registry.get("synod.peer.silence").tag("peer", "1").gauge().value()).isEqualTo(0.025);
            assertThat(registry.get("synod.peer.silence").tag("peer", "3").gauge().value()).isNaN();
            assertThat(registry.get("synod.ledger.first").gauge().value()).isEqualTo(1);
            assertThat(registry.get("synod.snapshot.slot").gauge().value()).isZero();
            assertThat(registry.get("synod.snapshot.age").gauge().value()).isEqualTo(40);
            assertThat(registry.get("synod.observers").gauge().value()).isZero();
            assertThat(registry.get("synod.members").gauge().value()).isEqualTo(3);
            assertThat(registry.get("synod.disk.full").gauge().value()).isZero();
            assertThat(registry.get("synod.state").gauge().value()).isEqualTo(10);
            assertThat(registry.get("synod.state.limit").gauge().value()).isEqualTo(100);
            assertThat(registry.get("synod.state.spare").gauge().value()).isEqualTo(3);
        }

        @Test
        void followTheMembers() {
            var registry = new SimpleMeterRegistry();
            var now = new AtomicReference<>(FOLLOWING);
            var meters = new StatusMetrics(now::get, () -> 1);
            meters.bindTo(registry);

            var joined = new NodeStatus.Peer(new NodeId(9), Optional.empty(), Slot.ZERO, Duration.ZERO);
            now.set(peers(FOLLOWING, List.of(joined)));
            meters.look();

            assertThat(registry.get("synod.peer.silence").tag("peer", "9").gauge().value()).isNaN();
            assertThat(registry.find("synod.peer.silence").tag("peer", "1").gauge()).isNull();
        }
    }

    @Nested
    @ExtendWith(OutputCaptureExtension.class)
    class Log {

        private NodeStatus now = ALONE;
        private final StatusLogger log = new StatusLogger(() -> now);

        @Test
        void tellsAChangeOfStandingOnce(CapturedOutput output) {
            now = FOLLOWING;
            log.look();
            log.look();

            assertThat(output.toString()).containsOnlyOnce("node=2 ballot=7.1 slot=41 following president=1");
        }

        @Test
        void tellsOnceThatTheLoopIsStalledAndThatItGoesOn(CapturedOutput output) {
            var stalled = new NodeStatus.Storage(
                    new Slot(1), Slot.ZERO, 0, false, false, false, true, Duration.ZERO, ALONE.storage().memory());
            now = with(ALONE, ALONE.membership(), stalled, ALONE.peers());
            log.look();
            log.look();
            now = FOLLOWING;
            log.look();

            assertThat(output.toString()).containsOnlyOnce("a disk that hangs").containsOnlyOnce("no longer stalled");
        }

        @Test
        void isQuietWhileNothingChangesButTheLedger(CapturedOutput output) {
            log.look();

            assertThat(output.toString()).doesNotContain("node=2");
        }

        @Test
        void warnsOnceOfNamedMembersThatTheClusterNeverHad(CapturedOutput output) {
            var named = new MemberProblems(Set.of(new NodeId(1), new NodeId(3), new NodeId(5)), () -> now);
            named.look();
            assertThat(named.problems()).as("before it is ready").isEmpty();

            now = membership(FOLLOWING, FOUNDERS.without(new NodeId(3)), true);
            named.look();
            named.look();

            assertThat(output.toString()).containsOnlyOnce("names the nodes [5], but they do not vote");
            now = membership(FOLLOWING, FOUNDERS.with(new NodeId(5), Member.voter("e:1")), true);
            assertThat(named.problems()).isEmpty();
        }

        @Test
        void tellsWhoJoinedAndLeft(CapturedOutput output) {
            now = FOLLOWING;
            log.look();
            var changed = FOUNDERS.without(new NodeId(3)).with(new NodeId(4), Member.voter("d:1"));
            now = membership(FOLLOWING, changed, false);
            log.look();
            log.look();

            assertThat(output.toString())
                    .containsOnlyOnce("configuration changed members=[1, 2, 4] joined=[4] left=[3]")
                    .containsOnlyOnce("not voting, observing");
        }

        @Test
        void tellsThatThereIsNoRoomAndRoomAgain(CapturedOutput output) {
            now = keeping(FOLLOWING, true, true);
            log.look();
            log.look();
            now = FOLLOWING;
            log.look();

            assertThat(output.toString())
                    .containsOnlyOnce("disk full: it does not vote")
                    .contains("synod.node.data-dir", "synod.journal.url")
                    .containsOnlyOnce("slow disk")
                    .containsOnlyOnce("disk no longer full");
        }

        @Test
        void warnsOnceThatTheStateIsNearlyFullAndAgainAfterItHadRoom(CapturedOutput output) {
            show(69, 70, 90, 65, 75);
            assertThat(output.toString())
                    .containsOnlyOnce("the replicated state takes 70 of 100 MB")
                    .containsOnlyOnce("the replicated state takes");

            show(59, 71);
            assertThat(output.toString()).containsOnlyOnce("the replicated state takes 71 of 100 MB");
        }

        @Test
        void warnsOnceThatEventsHaveLittleRoomAndAgainAfterTheyHadMore(CapturedOutput output) {
            now = filled(new StateMeter.Memory(50L << 20, 100L << 20, 6L << 20));
            log.look();
            assertThat(output.toString()).doesNotContain("little room for events");

            showWithoutOldEvents(45, 49, 41, 46);
            assertThat(output.toString()).containsOnlyOnce("little room for events").contains("takes 45 MB");

            showWithoutOldEvents(39, 47);
            assertThat(output.toString()).containsOnlyOnce("takes 47 MB");
        }

        @Test
        void advisesMoreHeapOnlyIfThatRaisesTheLimit(CapturedOutput output) {
            now = filled(new StateMeter.Memory(60L << 20, StateMeter.STANDARD, 0));
            log.look();
            assertThat(output.toString()).contains("More heap does not raise the limit").doesNotContain("256 MB");

            show(0);
            now = filled(new StateMeter.Memory(15L << 20, 16L << 20, 0));
            log.look();
            assertThat(output.toString())
                    .contains("To raise the limit to 64 MB, give every voter at least 256 MB of heap");
        }

        private void showWithoutOldEvents(long... percents) {
            for (long percent : percents) {
                now = filled(new StateMeter.Memory(percent << 20, 100L << 20, 0));
                log.look();
            }
        }

        private void show(int... percents) {
            for (int percent : percents) {
                now = filled(percent);
                log.look();
            }
        }

        @Test
        void tellsThatThePresidentIsGone(CapturedOutput output) {
            now = FOLLOWING;
            log.look();
            now = ALONE;
            log.look();

            assertThat(output.toString()).containsOnlyOnce("node=2 ballot=7.1 slot=41 without a president");
        }
    }

    private static NodeStatus keeping(NodeStatus status, boolean withoutRoom, boolean slow) {
        var keeping = new NodeStatus.Storage(
                new Slot(1), Slot.ZERO, 0, withoutRoom, slow, false, false, Duration.ZERO, status.storage().memory());
        return with(status, status.membership(), keeping, status.peers());
    }

    /** The state takes so many percent of its limit. */
    private static NodeStatus filled(int percent) {
        return filled(new StateMeter.Memory(percent * (1L << 20), 100L << 20, percent * (1L << 20)));
    }

    private static NodeStatus filled(StateMeter.Memory memory) {
        var keeping = new NodeStatus.Storage(
                new Slot(1), Slot.ZERO, 0, false, false, false, false, Duration.ZERO, memory);
        return with(FOLLOWING, FOLLOWING.membership(), keeping, FOLLOWING.peers());
    }

    private static NodeStatus membership(NodeStatus status, Configuration configuration, boolean voting) {
        var membership = new NodeStatus.Membership(
                configuration, configuration, voting, true, Optional.empty(), Optional.empty(), false);
        return with(status, membership, status.storage(), status.peers());
    }

    private static NodeStatus peers(NodeStatus status, List<NodeStatus.Peer> peers) {
        return with(status, status.membership(), status.storage(), peers);
    }

    private static NodeStatus with(
            NodeStatus status,
            NodeStatus.Membership membership,
            NodeStatus.Storage keeping,
            List<NodeStatus.Peer> peers) {
        return new NodeStatus(
                status.self(),
                status.role(),
                status.president(),
                status.ballot(),
                status.chosenThrough(),
                status.appliedThrough(),
                status.announced(),
                status.ready(),
                membership,
                keeping,
                peers,
                status.readers(),
                status.mailbox(),
                status.pending(),
                status.lastTurnNanos());
    }

    private static NodeStatus standing(NodeStatus.Role role, Optional<NodeId> president, boolean ready) {
        var peers = List.of(
                new NodeStatus.Peer(new NodeId(1), Optional.of(Duration.ofMillis(25)), new Slot(41), Duration.ZERO),
                new NodeStatus.Peer(new NodeId(3), Optional.empty(), Slot.ZERO, Duration.ZERO));
        return new NodeStatus(
                SELF,
                role,
                president,
                new Ballot(7, new NodeId(1)),
                new Slot(41),
                new Slot(40),
                new Slot(41),
                ready,
                new NodeStatus.Membership(FOUNDERS, FOUNDERS, true, true, Optional.empty(), Optional.empty(), false),
                new NodeStatus.Storage(
                        new Slot(1), Slot.ZERO, 0, false, false, false, false, Duration.ZERO,
                        new StateMeter.Memory(10, 100, 3)),
                peers,
                0,
                3,
                4,
                1_000);
    }
}

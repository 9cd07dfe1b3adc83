package dev.synod.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemList;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.JobClocks;
import dev.synod.node.Table;
import dev.synod.node.TableWaiter;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.StateDigest;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.VoterSet;
import dev.synod.service.NodeClient;
import dev.synod.service.ProblemService;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import dev.synod.service.explanation.NodeProblems;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes compare their states at equal slots. */
@Tag("long")
class StateDigestsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final Limits SMALL = new Limits(
            20_000, 512, 64, 20_000, new Ledger(100, 1L << 20, 50), 8, Limits.STANDARD.messages());

    private Table table = new Table(3, 3, SMALL);
    private final Map<Slot, List<Long>> reported = new HashMap<>();

    StateDigestsTest() {
        table.lose(message -> {
            if (message instanceof PeerMessage.Report report) {
                report.state().ifPresent(digest ->
                        reported.computeIfAbsent(digest.slot(), slot -> new ArrayList<>()).add(digest.value()));
            }
            return false;
        });
        openSession();
    }

    private void openSession() {
        table.advance(Duration.ofSeconds(2));
        var open = new Command.OpenSession(new ProcessName("a"), Duration.ofHours(1), Map.of(), Optional.empty());
        assertThat(table.wait(table.node(1).submit(open, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    private Answer<Outcome> submit(int node) {
        return table.wait(table.node(node).submit(new Command.BreakLock(new LockName("ledger")), WITHIN));
    }

    private void work(int node) {
        for (int left = 400; left > 0; left--) {
            assertThat(submit(node)).isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofSeconds(2));
    }

    @Test
    void equalStatesHaveEqualDigests() {
        work(1);

        assertThat(reported).isNotEmpty();
        assertThat(reported.values()).allSatisfy(values -> assertThat(values).containsOnly(values.getFirst()));
        table.all().forEach(node -> assertThat(node.status().ready()).isTrue());
    }

    /** It stands for a release that applies a decree differently. */
    @Test
    void aNodeThatDiffersFromTheMajorityVotesButNeitherPresidesNorAnswers() {
        int different = table.others(table.president()).getFirst().status().self().number();
        int follower = table.others(table.president()).getLast().status().self().number();
        loseState(different);

        work(follower);

        var status = table.node(different).status();
        assertThat(status.ready()).isFalse();
        assertThat(status.membership().voting()).isTrue();
        assertThat(status.membership().obstacle().orElseThrow()).contains("its state is not that of the majority");
        assertThat(submit(different).toString()).contains("synod.node.on-damage=replace");
        assertThat(NodeProblems.of(status, new TreeMap<>()))
                .filteredOn(problem -> problem.code().equals("node-not-ready"))
                .singleElement()
                .satisfies(problem -> assertThat(problem.remedy()).contains("Solve its other problems first."));
        assertThat(problemCodes(different)).contains("state-differs").doesNotContain("node-does-not-vote");
        assertThat(table.node(follower).status().ready()).isTrue();

        table.kill(table.president().status().self());
        table.advance(Duration.ofSeconds(3));
        assertThat(submit(follower)).as("with the vote of the other").isInstanceOf(Answer.Done.class);
        assertThat(table.president().status().self().number()).isEqualTo(follower);
    }

    /** It cannot replace the president itself. But it must not tell the others that it still hears one. */
    @Test
    void aNodeThatDiffersHelpsToReplaceASilentPresident() {
        var president = table.president();
        int follower = table.others(president).getLast().status().self().number();
        loseState(table.others(president).getFirst().status().self().number());
        work(follower);

        table.silence(president.status().self());
        table.advance(Duration.ofSeconds(3));

        assertThat(submit(follower)).isInstanceOf(Answer.Done.class);
        assertThat(table.president().status().self().number()).isEqualTo(follower);
    }

    /** Only its applied state is replaced: it still knows its votes, and all decrees after the snapshot. */
    @Test
    void aNodeThatDiffersGetsTheStateOfTheMajorityAndServesAgain() {
        int different = table.others(table.president()).getFirst().status().self().number();
        int follower = table.others(table.president()).getLast().status().self().number();
        loseState(different);
        work(follower);
        restart(different);
        work(follower);
        assertThat(table.node(different).status().ready()).isFalse();

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(10));

        assertThat(table.node(different).status().ready()).isTrue();
        assertThat(table.node(different).status().storage().stateDiffers()).isFalse();
        assertThat(sessions(different)).isEqualTo(sessions(follower)).isEqualTo(1);
        work(follower);
        assertThat(table.node(different).status().ready()).as("at the next digest").isTrue();
        table.kill(table.president().status().self());
        table.advance(Duration.ofSeconds(3));
        assertThat(submit(different)).isInstanceOf(Answer.Done.class);
    }

    @Test
    void anObserverThatDiffersDoesNotAnswerUntilItHasTheStateOfTheMajority() {
        table.start(new NodeId(7));
        table.start(new NodeId(8));
        table.advance(Duration.ofSeconds(5));
        loseState(7);
        List.of(7, 8).forEach(observer -> table.journal(new NodeId(observer)).makeTransient());
        work(1);
        table.advance(Duration.ofSeconds(5));

        assertThat(submit(7)).isInstanceOf(Answer.NotServing.class);
        assertThat(submit(8)).as("an observer with the right state").isInstanceOf(Answer.Done.class);

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(20));
        assertThat(sessions(7)).isOne();
        work(7);
        table.advance(Duration.ofSeconds(5));
        table.all().forEach(node -> assertThat(node.status().ready()).isTrue());
    }

    /** Each repair pauses the president, and the next one begins 10 s later. */
    @Test
    void manyObserversThatDifferShareARepair() {
        var observers = List.of(11, 12, 13, 14, 15, 16);
        observers.forEach(observer -> table.start(new NodeId(observer)));
        table.advance(Duration.ofSeconds(5));
        observers.forEach(this::loseState);
        observers.forEach(observer -> table.journal(new NodeId(observer)).makeTransient());
        work(1);
        table.advance(Duration.ofSeconds(10));
        assertThat(observers).allMatch(observer -> table.node(observer).status().storage().stateDiffers());

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(25));

        assertThat(observers).allMatch(observer -> table.node(observer).status().ready() && sessions(observer) == 1);
    }

    /** It could not give them a snapshot. */
    @Test
    void aNodeThatDiffersTakesNoReaders() {
        var different = table.others(table.president()).getFirst().status().self();
        loseState(different.number());
        work(table.president().status().self().number());
        var news = new ArrayList<PeerMessage>();
        table.others(table.node(different.number())).forEach(node -> table.silence(node.status().self()));
        table.lose(message -> message instanceof PeerMessage.PresidentNews && news.add(message));

        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());
        var follow = new PeerMessage.Follow(
                Slot.ZERO, Optional.empty(), Optional.empty(), levels, SMALL.capacity(), Optional.empty(), true);
        table.node(different.number()).received(new NodeId(8), follow);
        table.advance(Duration.ofMillis(100));

        assertThat(news).isEmpty();
    }

    @Test
    void anObserverCannotMakeAFollowerEncodeItsState() {
        var parts = new ArrayList<PeerMessage>();
        table.lose(message -> message instanceof PeerMessage.Part && parts.add(message));
        var invented = Optional.of(new StateDigest(new Slot(100), 1));
        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());

        table.others(table.president()).getFirst()
                .received(new NodeId(7), new PeerMessage.Report(0, levels, invented, invented, SMALL.capacity()));
        table.advance(Duration.ofSeconds(1));

        assertThat(parts).isEmpty();
    }

    @Test
    void observersDoNotChangeWhatThePresidentKnowsOfTheVoters() {
        var voters = new VoterSet(new TreeSet<>(List.of(ONE, TWO, THREE)));
        var digests = new StateDigests(ONE);
        var right = new StateDigest(new Slot(100), 1);
        digests.computed(right);
        digests.onReport(TWO, right, voters);

        for (int number = 7; number < 17; number++) {
            var observer = new NodeId(number);
            assertThat(digests.onReport(observer, new StateDigest(right.slot(), 2), voters)).contains(right);
            assertThat(digests.onReport(observer, new StateDigest(new Slot(100L * number), 2), voters)).isEmpty();
        }
        assertThat(digests.differ(voters)).isFalse();
    }

    /** Otherwise the voter could truncate the decrees after that state before it arrives. */
    @Test
    void aPresidentAppliesNothingUntilItSendsTheRightState() {
        var president = table.president();
        loseState(table.others(president).getFirst().status().self().number());
        work(president.status().self().number());
        var sent = new ArrayList<PeerMessage>();
        table.lose(message -> !sent.add(message));
        table.holdBackground(president.status().self());
        table.advance(Duration.ofSeconds(30));
        var command = president.submit(new Command.BreakLock(new LockName("ledger")), WITHIN);
        table.advance(Duration.ofMillis(100));
        assertThat(command).isNotDone();
        assertThat(sent).noneMatch(PeerMessage.Part.class::isInstance);

        table.stepBackground();
        table.advance(Duration.ofMillis(100));

        assertThat(sent).anyMatch(PeerMessage.Part.class::isInstance);
        assertThat(command).isDone();
    }

    /** Only a comparison shows that a state is wrong, and the next one may be hours away. */
    @Test
    void aNodeThatDiffersStillKnowsItAfterARestart() {
        int different = table.others(table.president()).getFirst().status().self().number();
        int follower = table.others(table.president()).getLast().status().self().number();
        loseState(different);
        work(follower);

        for (int restarts = 0; restarts < 2; restarts++) {
            restart(different);
            assertThat(table.node(different).status().ready()).isFalse();
            assertThat(submit(different)).isInstanceOf(Answer.NotServing.class);
        }
        table.kill(table.president().status().self());
        table.advance(Duration.ofSeconds(3));
        assertThat(table.president().status().self().number()).as("with the vote of the other").isEqualTo(follower);
        assertThat(table.node(different).status().ready()).isFalse();
    }

    /** The president has compared its state before, so that it need not wait for the next digest. */
    @Test
    void afterARestartItGetsTheRightStateWithoutNewDecrees() {
        int different = table.others(table.president()).getFirst().status().self().number();
        loseState(different);
        work(table.president().status().self().number());
        restart(different);
        assertThat(table.node(different).status().ready()).isFalse();

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(10));

        assertThat(table.node(different).status().ready()).isTrue();
        assertThat(sessions(different)).isEqualTo(1);
        restart(different);
        assertThat(table.node(different).status().ready()).as("and remembers that it is right").isTrue();
    }

    @Test
    void healthyNodesServeAtOnceAfterARestartOfAll() {
        work(1);
        for (int number = 1; number <= 3; number++) {
            table.kill(new NodeId(number));
        }
        for (int number = 1; number <= 3; number++) {
            table.start(new NodeId(number));
        }
        table.advance(Duration.ofSeconds(2));

        table.all().forEach(node -> assertThat(node.status().ready()).isTrue());
    }

    /** That member is offered a snapshot again and again, so the president always has one in memory. */
    @Test
    void aMemberWithoutRoomForASnapshotDoesNotPreventARepair() {
        table = new Table(5, 5, SMALL);
        openSession();
        int president = table.president().status().self().number();
        var late = table.others(table.president()).getFirst().status().self();
        int different = table.others(table.president()).getLast().status().self().number();
        table.kill(late);
        work(president);
        table.journal(late).refuseSnapshots();
        table.start(late);
        loseState(different);
        work(president);
        assertThat(table.node(different).status().ready()).isFalse();

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(30));

        assertThat(table.node(late.number()).status().storage().diskFull()).isTrue();
        assertThat(sessions(different)).isOne();
    }

    /** The node starts again from a snapshot without sessions and locks. For now, nobody can send it another. */
    private void loseState(int node) {
        table.lose(message -> message instanceof PeerMessage.Part);
        var journal = table.journal(new NodeId(node));
        journal.distort(StateDigestsTest::emptied);
        work(table.president().status().self().number());
        restart(node);
        journal.distort(UnaryOperator.identity());
    }

    private List<String> problemCodes(int node) {
        var client = new NodeClient(table.node(node));
        var request = new RequestContext(CausalContext.EMPTY, new TableWaiter(table, () -> {}));
        var service = new ProblemService(client, JobClocks.MACHINE, TreeMap::new, List.of());
        var listed = (Result.Ok<ProblemList>) service.problems(ReadAccess.ALL, request);
        return listed.body().problems().stream().map(ProblemList.Item::code).toList();
    }

    private void restart(int node) {
        table.kill(new NodeId(node));
        table.start(new NodeId(node));
        table.advance(Duration.ofSeconds(2));
    }

    private static Snapshot emptied(Snapshot snapshot) {
        var whole = SnapshotCodec.decode(snapshot.bytes());
        var empty = new SnapshotContents(whole.foundation(), new CoordinationState(), whole.difference());
        return new Snapshot(snapshot.through(), SnapshotCodec.encode(empty));
    }

    private int sessions(int node) {
        var answer = table.wait(table.node(node).readLocally(state -> state.runningTimeouts().size()));
        return ((Answer.Done<Integer>) answer).value();
    }

    @Test
    void theDigestOfTheHighestSlotIsReportedAlthoughAnEarlierOneComesLater() {
        var digests = new StateDigests(ONE);
        digests.computed(new StateDigest(new Slot(200), 2));
        digests.computed(new StateDigest(new Slot(100), 1));

        assertThat(digests.last()).contains(new StateDigest(new Slot(200), 2));
    }

    @Test
    void withoutAMajorityAllGoOn() {
        var voters = new VoterSet(new TreeSet<>(List.of(ONE, TWO, THREE)));
        var digests = new StateDigests(ONE);
        var slot = new Slot(100);
        digests.computed(new StateDigest(slot, 1));

        assertThat(digests.onReport(TWO, new StateDigest(slot, 2), voters)).isEmpty();
        assertThat(digests.differ(voters)).as("the third voter may be down").isTrue();
        assertThat(digests.onReport(THREE, new StateDigest(slot, 3), voters)).isEmpty();
        assertThat(digests.differ(voters)).isTrue();
        assertThat(digests.obstacle()).isEmpty();

        assertThat(digests.onReport(THREE, new StateDigest(slot, 2), voters)).isEmpty();
        assertThat(digests.obstacle()).as("the president itself differs").isPresent();
    }

    /** A former president gets no reports, so it would not learn of the repair. */
    @Test
    void onlyThePresidentSaysThatNoMajorityAgrees() {
        var first = table.president();
        var others = table.others(first).stream().map(node -> node.status().self()).toList();
        loseState(others.getFirst().number());
        table.kill(others.getLast());
        work(first.status().self().number());
        assertThat(first.status().storage().stateDiffers()).isTrue();

        table.wait(first.handOver(Optional.empty(), WITHIN));
        table.advance(Duration.ofSeconds(2));

        assertThat(first.status().storage().stateDiffers()).isFalse();
        assertThat(table.president().status().storage().stateDiffers()).isTrue();
    }

    @Test
    void anObserverCannotSilenceTheAlarmThatNoMajorityAgrees() {
        var president = table.president();
        var others = table.others(president).stream().map(node -> node.status().self()).toList();
        loseState(others.getFirst().number());
        table.kill(others.getLast());
        work(president.status().self().number());
        var invented = Optional.of(new StateDigest(new Slot(1L << 62), 1));
        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());

        president.received(new NodeId(7), new PeerMessage.Report(0, levels, invented, invented, SMALL.capacity()));
        table.advance(Duration.ofSeconds(1));

        assertThat(president.status().storage().stateDiffers()).isTrue();
    }

    @Test
    void aRepairByTheNextPresidentLeavesNoAlarm() {
        var first = table.president().status().self();
        loseState(table.others(table.president()).getFirst().status().self().number());
        work(first.number());
        table.kill(first);

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(15));

        assertThat(table.all()).noneMatch(node -> node.status().storage().stateDiffers());
    }

    /** The voter that differed is repaired by then. */
    @Test
    void aDifferenceThatAMajorityHasSettledIsNotReportedAgain() {
        var voters = new VoterSet(new TreeSet<>(List.of(ONE, TWO, THREE)));
        var digests = new StateDigests(ONE);
        digests.computed(new StateDigest(new Slot(100), 1));
        assertThat(digests.differ(voters)).isFalse();
        digests.onReport(TWO, new StateDigest(new Slot(100), 2), voters);

        digests.computed(new StateDigest(new Slot(200), 3));
        digests.onReport(TWO, new StateDigest(new Slot(200), 4), voters);
        digests.onReport(THREE, new StateDigest(new Slot(200), 3), voters);

        assertThat(digests.differ(voters)).isFalse();
        assertThat(digests.differ(new VoterSet(new TreeSet<>(List.of(ONE, TWO, new NodeId(4)))))).isFalse();
    }

    /** Then nobody has compared states since the start, and the next digest may be days away. */
    @Test
    void afterARestartOfAllItGetsTheRightStateToo() {
        int different = table.others(table.president()).getFirst().status().self().number();
        loseState(different);
        work(table.president().status().self().number());
        assertThat(table.node(different).status().ready()).isFalse();
        for (int number = 1; number <= 3; number++) {
            table.kill(new NodeId(number));
        }
        for (int number = 1; number <= 3; number++) {
            table.start(new NodeId(number));
        }
        table.lose(message -> false);
        table.advance(Duration.ofMinutes(1));

        assertThat(table.node(different).status().ready()).isTrue();
    }
}

package dev.synod.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.Table;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.VoterSet;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MembershipChangesTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    /** Once it had caught up, a decree would have made it vote that ends every node which applies it. */
    @Test
    void aMemberMoreThanCanVoteIsDeclined() {
        var table = new Table(VoterSet.MOST);
        table.advance(Duration.ofMillis(100));

        var answer = table.president()
                .administer(new AdminRequest.Add(new NodeId(VoterSet.MOST + 1), "host:7172"), Duration.ofSeconds(5));

        assertThat(table.wait(answer)).isInstanceOfSatisfying(Answer.Done.class, done -> assertThat(done.value())
                .isInstanceOf(AdminDecision.Declined.class));
    }

    /** The follower asks again, and the president finds the change of the first request in progress. */
    @Test
    void aChangeWhoseAnswerIsLostIsNotDeclined() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        var others = table.others(president);
        var leaving = others.getLast().status().self();
        table.lose(message -> isVote(message) || message instanceof PeerMessage.AdminAnswer);

        var answer = others.getFirst().administer(new AdminRequest.Remove(leaving), WITHIN);
        table.advance(Duration.ofMillis(100));
        table.lose(MembershipChangesTest::isVote);
        table.advance(Duration.ofMillis(150));
        table.lose(message -> false);
        table.advance(Duration.ofSeconds(2));

        assertThat(president.status().membership().configuration().isMember(leaving)).isFalse();
        assertThat(table.wait(answer).toString()).doesNotContain("Declined");
    }

    private static boolean isVote(PeerMessage message) {
        return message instanceof PeerMessage.Consensus(Message inner) && inner instanceof Message.Accepted;
    }

    /** The follower has asked twice before the first answer comes. */
    @Test
    void aSlowLinkStillBringsTheReason() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var follower = table.others(table.president()).getFirst();
        table.delay(Duration.ofMillis(140));

        var answer = follower.administer(new AdminRequest.Add(new NodeId(4), Founders.address(new NodeId(2))), WITHIN);

        assertThat(table.wait(answer).toString()).contains("node 2 runs at node-2");
    }

    /** It once became a voter that nobody could connect to. */
    @Test
    void aNewMemberMayHaveTheAddressOfAStoppedOneOnly() {
        var table = withoutNode3();
        var president = table.president();

        var atRunning = new AdminRequest.Add(new NodeId(4), Founders.address(new NodeId(2)));
        var atStopped = new AdminRequest.Add(new NodeId(4), Founders.address(new NodeId(3)));

        assertThat(table.wait(president.administer(atRunning, WITHIN)).toString()).contains("node 2 runs at node-2");
        table.wait(president.administer(atStopped, WITHIN));
        table.advance(Duration.ofSeconds(1));
        assertThat(president.status().membership().configuration().joining()).contains(new NodeId(4));
    }

    /** An observer could ask under the id of the next member, with an invented disk that then had the vote. */
    @Test
    void onlyAVerifiedRequestGivesANewMemberItsVote() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        var added = new NodeId(4);
        table.wait(president.administer(new AdminRequest.Add(added, "node-4:7172"), WITHIN));
        table.advance(Duration.ofSeconds(1));
        var levels = new SupportedLevels(FeatureLevel.NEWEST, new TreeMap<>());
        var follow = new PeerMessage.Follow(
                new Slot(1L << 62), Optional.empty(), Optional.of(new DiskId(4)), levels, Long.MAX_VALUE,
                Optional.empty(), false);

        president.received(added, follow.unverified());
        table.advance(Duration.ofSeconds(1));
        assertThat(president.status().membership().configuration().isVoter(added)).isFalse();

        president.received(added, follow);
        table.advance(Duration.ofSeconds(1));
        assertThat(president.status().membership().configuration().isVoter(added)).isTrue();
    }

    /** The answer once was to remove it. */
    @Test
    void aRemovalJustAfterTheAdditionIsToldToTryAgain() {
        var table = new Table(3);
        var added = new NodeId(4);
        table.advance(Duration.ofSeconds(2));
        table.wait(table.president().administer(new AdminRequest.Add(added, "four:7127"), WITHIN));
        for (int ms = 0; ms < 1_000 && !table.president().status().membership().configuration().isMember(added); ms++) {
            table.advance(Duration.ofMillis(1));
        }

        assertThat(table.wait(table.president().administer(new AdminRequest.Remove(added), WITHIN)).toString())
                .contains("Try again in a moment");
    }

    /** It learns, since it connects by itself. But two such voters could not reach each other. */
    @Test
    void aNodeThatWasAddedAtAnotherAddressThanItsOwnDoesNotVote() {
        var table = new Table(3);
        var added = new NodeId(4);
        table.startAt(added, "four:7172");
        table.advance(Duration.ofSeconds(2));

        table.wait(table.president().administer(new AdminRequest.Add(added, "four:7127"), WITHIN));
        table.advance(Duration.ofSeconds(5));

        assertThat(table.president().status().membership().configuration().joining()).contains(added);
        assertThat(table.node(4).status().membership().obstacle().orElseThrow()).contains("four:7127", "four:7172");
        assertThat(table.wait(table.president().administer(new AdminRequest.Remove(new NodeId(1)), WITHIN)).toString())
                .contains("four:7127", "four:7172");

        table.kill(added);
        table.startAt(added, "four:7127");
        table.advance(Duration.ofSeconds(5));
        assertThat(table.node(4).status().membership().voting()).isTrue();
        assertThat(table.node(4).status().membership().obstacle()).isEmpty();
    }

    /** Its address was the same in both places, but wrong. After the next removal, one failure stopped the cluster. */
    @Test
    void aNodeGetsItsVoteOnlyWhenAllVotersHaveReachedIt() {
        var table = new Table(3);
        var added = new NodeId(4);
        table.startAt(added, "four:7172");
        table.advance(Duration.ofSeconds(2));
        var follower = table.others(table.president()).getFirst().status().self();
        table.hideAddress(follower, added);

        table.wait(table.president().administer(new AdminRequest.Add(added, "four:7172"), WITHIN));
        table.advance(Duration.ofSeconds(5));

        assertThat(table.president().status().membership().configuration().joining()).contains(added);
        assertThat(table.wait(table.president().administer(new AdminRequest.Remove(new NodeId(1)), WITHIN)).toString())
                .contains("nodes [" + follower + "] have not reached its address");

        table.mend(follower, added);
        table.advance(Duration.ofSeconds(2));
        assertThat(table.node(4).status().membership().voting()).isTrue();
    }

    @Test
    void aVoterThatIsDownNeedNotReachIt() {
        var table = withoutNode3();
        table.startAt(new NodeId(4), "four:7172");

        table.wait(table.president().administer(new AdminRequest.Add(new NodeId(4), "four:7172"), WITHIN));
        table.advance(Duration.ofSeconds(5));

        assertThat(table.node(4).status().membership().voting()).isTrue();
    }

    /** The new disk was lost too, before it could vote. Only one member can join at a time. */
    @Test
    void aReplacementTakesThePlaceOfASilentOneThatWasStillJoining() {
        var table = withoutNode3();
        askToReplaceNode3(table, 1003, "three:7172");

        askToReplaceNode3(table, 2003, "three:7172");
        askToReplaceNode3(table, 2003, "three:7172");

        assertThat(table.president().status().membership().configuration().joining()).contains(new NodeId(2003));
    }

    @Test
    void butNotThatOfOneAtAnotherAddress() {
        var table = withoutNode3();
        askToReplaceNode3(table, 1003, "three:7172");

        askToReplaceNode3(table, 2003, "elsewhere:7172");

        assertThat(table.president().status().membership().configuration().joining()).contains(new NodeId(1003));
    }

    /** A second process was started with the settings of a voter that runs. */
    @Test
    void aReplacementThatIsDeclinedForLongSaysWhy() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        table.startInPlaceOf(new NodeId(1003), new NodeId(3));

        table.advance(Duration.ofSeconds(5));
        assertThat(table.node(1003).status().membership().obstacle()).isEmpty();
        table.advance(Duration.ofSeconds(10));
        assertThat(table.node(1003).status().membership().obstacle().orElseThrow())
                .contains("place of node 3", "stop node 1003", "node 3 is still running");

        table.kill(new NodeId(3));
        table.advance(Duration.ofSeconds(5));
        assertThat(table.node(1003).status().membership().voting()).isTrue();
        assertThat(table.node(1003).status().membership().obstacle()).isEmpty();
    }

    @Test
    void aReplacementThatWasRemovedAsksNoMore() {
        var table = withoutNode3();
        table.startInPlaceOf(new NodeId(1003), new NodeId(3));
        table.advance(Duration.ofSeconds(5));

        table.wait(table.president().administer(new AdminRequest.Remove(new NodeId(1003)), WITHIN));
        table.advance(Duration.ofSeconds(15));

        assertThat(table.node(1003).status().membership().governing().removed()).contains(new NodeId(1003));
        assertThat(table.node(1003).status().membership().obstacle()).isEmpty();
    }

    private static Table withoutNode3() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        table.kill(new NodeId(3));
        table.advance(Duration.ofSeconds(5));
        return table;
    }

    private static void askToReplaceNode3(Table table, int node, String address) {
        var request = new AdminRequest.Replace(new NodeId(node), address, new NodeId(3));
        assertThat(table.wait(table.president().administer(request, WITHIN))).isInstanceOf(Answer.Done.class);
        table.advance(Duration.ofSeconds(2));
    }

    /** It runs and speaks, but with a new disk it can never vote: with one other node it would be no majority. */
    @Test
    void countNoMemberThatCannotVote() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        table.loseDisk(new NodeId(3));
        table.advance(Duration.ofSeconds(2));
        table.start(new NodeId(3));
        table.advance(Duration.ofSeconds(2));

        var answer = table.wait(table.node(2).administer(new AdminRequest.Remove(new NodeId(1)), WITHIN));
        table.advance(Duration.ofSeconds(5));

        assertThat(answer.toString()).contains("which is no majority");
        assertThat(table.wait(table.node(2).submit(new Command.BreakLock(new LockName("ledger")), WITHIN)))
                .isInstanceOf(Answer.Done.class);
    }
}

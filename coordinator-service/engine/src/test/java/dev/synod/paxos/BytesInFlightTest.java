package dev.synod.paxos;

import static dev.synod.paxos.Founders.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.CatchUp;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Willing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** However large decrees are, what a president has in flight and what one message carries stays small. */
class BytesInFlightTest {

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final Ballot PREDECESSOR = new Ballot(1, TWO);
    private static final Ballot BALLOT = new Ballot(2, ONE);
    private static final int MEGABYTE = 1_000_000;
    private static final long WINDOW = 4 << 20;
    private static final long MESSAGE = 1 << 20;

    private final PaxosNode node = Founders.paxosNode(ONE, List.of(ONE, TWO, THREE));

    @Test
    void aPresidentProposesNoMoreUntilSomethingIsChosen() {
        preside(List.of());
        int proposed = 0;
        while (node.hasRoom()) {
            node.propose(List.of(decree(MEGABYTE)));
            proposed++;
        }
        assertThat((long) proposed * MEGABYTE).isBetween(WINDOW, WINDOW + MEGABYTE);
        assertThat(node.freeSlots()).as("small decrees need not wait").isPositive();

        accepted(new Slot(2), new Slot(2));

        assertThat(node.hasRoom()).isTrue();
    }

    @Test
    void anEmptyWindowTakesADecreeOfAnySize() {
        preside(List.of());
        for (int count = 0; count < 3; count++) {
            assertThat(node.hasRoom()).isTrue();
            accept(accepts(node.propose(List.of(decree(9 * MEGABYTE)))));
        }
        assertThat(node.chosenThrough()).isEqualTo(new Slot(4));
    }

    @Test
    void whatIsSentAgainFitsOneMessage() {
        preside(List.of());
        node.propose(Collections.nCopies(4, decree(MEGABYTE)));

        var again = new ArrayList<Accept>();
        for (int beat = 0; beat < 3; beat++) {
            again.addAll(accepts(node.onHeartbeatDue(Optional.empty())));
        }

        assertThat(again).isNotEmpty().allMatch(accept -> bytes(List.of(accept)) <= MESSAGE + MEGABYTE);
    }

    /** Copies made a slow link slower still, until no heartbeat came through in time. */
    @Test
    void aSlowPeerGetsFewCopies() {
        preside(List.of());
        node.propose(List.of(decree(MEGABYTE)));

        assertThat(copiesWithin(40)).isBetween(3, 6);

        accepted(new Slot(2), new Slot(2));
        node.propose(List.of(decree(MEGABYTE)));
        assertThat(copiesWithin(4)).as("copies, if the last answer took long").isZero();
    }

    private int copiesWithin(int heartbeats) {
        int copies = 0;
        for (int beat = 0; beat < heartbeats; beat++) {
            copies += accepts(node.onHeartbeatDue(Optional.empty())).size();
        }
        return copies;
    }

    @Test
    void aNodeBehindASlowLinkAsksForTheSameDecreesFewTimes() {
        int asked = 0;
        for (int beat = 1; beat <= 40; beat++) {
            asked += requests(node.onHeartbeatDue(Optional.empty()));
            asked += requests(node.received(TWO, new Heartbeat(PREDECESSOR, beat, new Slot(8))));
        }
        assertThat(asked).isBetween(3, 6);
    }

    @Test
    void aNodeAsksForNothingThatIsOnItsWay() {
        node.onHeartbeatDue(Optional.empty());
        assertThat(requests(node.received(TWO, new Heartbeat(PREDECESSOR, 1, new Slot(8))))).isEqualTo(1);

        var part = new Chosen(new Slot(1), List.of(decree(MEGABYTE)), new Slot(1));
        assertThat(requests(node.received(TWO, part))).isZero();
        assertThat(requests(node.received(TWO, new Heartbeat(PREDECESSOR, 2, new Slot(9))))).isZero();

        var last = new Chosen(new Slot(2), List.of(decree(MEGABYTE)), new Slot(9));
        assertThat(requests(node.received(TWO, last))).isEqualTo(1);
    }

    /** Both presidents have the decrees. If the node went on with both, it would get all the rest twice. */
    @Test
    void aNodeThatCatchesUpGoesOnOnlyWithThePeerThatItAskedLast() {
        var through = new Slot(8);
        var first = new Chosen(new Slot(1), List.of(decree(MEGABYTE)), through);
        assertThat(requests(node.received(TWO, new Heartbeat(PREDECESSOR, 1, through)))).isEqualTo(1);
        var successor = new Ballot(2, THREE);
        assertThat(requests(node.received(THREE, new Heartbeat(successor, 1, through)))).isEqualTo(1);

        assertThat(requests(node.received(TWO, first))).isZero();
        assertThat(node.chosenThrough()).isEqualTo(new Slot(1));
        assertThat(requests(node.received(THREE, new Heartbeat(successor, 2, through)))).isZero();

        assertThat(sent(node.received(THREE, first))).containsExactly(new CatchUp(new Slot(2)));
    }

    /** The news that it was chosen is smaller than the proposal, and may overtake it. */
    @Test
    void aNodeWaitsForAProposalThatItsNewsHasOvertaken() {
        node.received(TWO, new Heartbeat(PREDECESSOR, 1, Slot.ZERO));
        var first = new Accept(PREDECESSOR, new Slot(1), List.of(decree(1)), Slot.ZERO);
        node.received(TWO, first);
        assertThat(requests(node.received(TWO, new ChosenThrough(PREDECESSOR, new Slot(1))))).isZero();

        assertThat(requests(node.received(TWO, new ChosenThrough(PREDECESSOR, new Slot(2))))).isZero();
        node.received(TWO, new Accept(PREDECESSOR, new Slot(2), List.of(decree(MEGABYTE)), new Slot(1)));

        assertThat(node.chosenThrough()).isEqualTo(new Slot(2));
    }

    /** A node without enough memory ended, because it missed one decree while others published many large events. */
    @Test
    void aNodeThatMissesADecreeKeepsFewVotesAboveIt() {
        int accepted = 0;
        for (int slot = 2; slot <= 60; slot++) {
            var accept = new Accept(PREDECESSOR, new Slot(slot), List.of(decree(MEGABYTE)), Slot.ZERO);
            accepted += (int) sent(node.received(TWO, accept)).stream().filter(Accepted.class::isInstance).count();
        }
        assertThat(accepted).isBetween(15, 17);

        var missing = new Accept(PREDECESSOR, new Slot(1), List.of(decree(MEGABYTE)), Slot.ZERO);
        assertThat(sent(node.received(TWO, missing))).hasSize(1);
        node.received(TWO, new ChosenThrough(PREDECESSOR, new Slot(17)));
        var next = new Accept(PREDECESSOR, new Slot(18), List.of(decree(MEGABYTE)), Slot.ZERO);
        assertThat(sent(node.received(TWO, next))).hasSize(1);
    }

    private static int requests(List<Effect> effects) {
        return (int) sent(effects).stream().filter(CatchUp.class::isInstance).count();
    }

    @Test
    void whatAPredecessorLeftIsProposedAgainAsTheWindowAllows() {
        var left = new ArrayList<Vote>();
        for (int slot = 1; slot <= 40; slot++) {
            left.add(new Vote(new Slot(slot), PREDECESSOR, decree(MEGABYTE)));
        }
        var accepts = preside(left);
        while (!accepts.isEmpty()) {
            assertThat(bytes(accepts)).isLessThanOrEqualTo(WINDOW + MESSAGE + MEGABYTE);
            assertThat(accepts).allMatch(accept -> bytes(List.of(accept)) <= MESSAGE + MEGABYTE);
            accepts = accept(accepts);
        }

        assertThat(node.chosenThrough()).isEqualTo(new Slot(41));
        assertThat(node.hasRoom()).isTrue();
    }

    /** A node that has a gap in its ledger votes on, and may have any number of votes above it. */
    @Test
    void aPromiseTellsNoVotesThatTheProposerDoesNotNeed() {
        var decrees = Collections.nCopies(20, decree(MEGABYTE));
        node.received(TWO, new Accept(PREDECESSOR, new Slot(2), decrees, Slot.ZERO));

        var promises = sent(node.received(THREE, new Prepare(new Ballot(2, THREE), new Slot(20))));

        var votes = List.of(
                new Vote(new Slot(20), PREDECESSOR, decree(MEGABYTE)),
                new Vote(new Slot(21), PREDECESSOR, decree(MEGABYTE)));
        assertThat(promises).containsExactly(new Promise(DISK, new Ballot(2, THREE), votes, Slot.ZERO));
    }

    @Test
    void aPromiseTravelsInPartsThatFitAMessage() {
        var decrees = Collections.nCopies(20, decree(MEGABYTE));
        node.received(TWO, new Accept(PREDECESSOR, new Slot(1), decrees, Slot.ZERO));
        var told = new ArrayList<Vote>();
        var next = Optional.of(new Slot(1));
        while (next.isPresent()) {
            var part = (Promise) sent(node.received(THREE, new Prepare(new Ballot(2, THREE), next.get()))).getLast();
            assertThat(part.votes().stream().mapToLong(vote -> vote.decree().size()).sum())
                    .isLessThanOrEqualTo(MESSAGE + MEGABYTE);
            told.addAll(part.votes());
            next = part.rest();
        }

        assertThat(told).extracting(vote -> vote.slot().number())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 20).boxed().toList());
    }

    /** Otherwise a decree that a lower ballot has chosen would be replaced. */
    @Test
    void aPromiseCountsOnlyWhenItIsWhole() {
        node.onPatienceOver();
        node.received(TWO, new Willing(new Ballot(1, ONE), PREDECESSOR, Slot.ZERO));
        node.received(ONE, new Promise(DISK, BALLOT, List.of(), Slot.ZERO));
        var first = new Vote(new Slot(1), PREDECESSOR, decree(1));
        var second = new Vote(new Slot(2), PREDECESSOR, decree(2));

        var asked = sent(node.received(
                TWO, new Promise(DISK, BALLOT, List.of(first), Slot.ZERO, Optional.of(new Slot(2)))));

        assertThat(node.isPresiding()).isFalse();
        assertThat(asked).containsExactly(new Prepare(BALLOT, new Slot(2)));
        var proposed = accepts(node.received(TWO, new Promise(DISK, BALLOT, List.of(second), Slot.ZERO)));
        assertThat(node.isPresiding()).isTrue();
        assertThat(proposed.getFirst().decrees()).startsWith(first.decree(), second.decree());
    }

    /** Otherwise a node that asks one with a slow disk would never catch up. */
    @Test
    void aPeerThatCatchesUpGetsAsMuchAtOnceAsAPresidentProposes() {
        var reader = Founders.paxosNode(THREE, List.of(ONE, TWO, THREE));
        node.received(TWO, new Chosen(new Slot(1), Collections.nCopies(20, decree(MEGABYTE)), new Slot(20)));
        var asked = List.<Message>of(new CatchUp(new Slot(1)));
        int requests = 0;
        while (!asked.isEmpty()) {
            assertThat(asked).hasSize(1);
            requests++;
            var answers = early(node.received(THREE, asked.getFirst()));
            assertThat(answers).allMatch(answer -> ((Chosen) answer).decrees().size() == 1);
            asked = answers.stream().flatMap(answer -> sent(reader.received(ONE, answer)).stream()).toList();
        }

        assertThat(reader.chosenThrough()).isEqualTo(new Slot(20));
        assertThat(requests).isEqualTo(4);
    }

    private static List<Message> early(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.SendEarly.class::isInstance)
                .map(effect -> ((Effect.SendEarly) effect).message())
                .toList();
    }

    private static List<Message> sent(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Send.class::isInstance)
                .map(effect -> ((Effect.Send) effect).message())
                .toList();
    }

    /** Has the node preside, with a peer's promise that tells these votes; what it proposes first, if not accepted. */
    private List<Accept> preside(List<Vote> votes) {
        node.onPatienceOver();
        node.received(TWO, new Willing(new Ballot(1, ONE), PREDECESSOR, Slot.ZERO));
        node.received(ONE, new Promise(DISK, BALLOT, List.of(), Slot.ZERO));
        var first = accepts(node.received(TWO, new Promise(DISK, BALLOT, votes, Slot.ZERO)));
        assertThat(node.isPresiding()).isTrue();
        return votes.isEmpty() ? accept(first) : first;
    }

    /** Has the node and a peer accept what was proposed; what the node proposes then. */
    private List<Accept> accept(List<Accept> accepts) {
        var next = new ArrayList<Accept>();
        for (var accept : accepts) {
            var last = accept.first().plus(accept.decrees().size() - 1L);
            next.addAll(accepted(accept.first(), last));
        }
        return next;
    }

    private List<Accept> accepted(Slot first, Slot last) {
        node.received(ONE, new Accepted(DISK, BALLOT, first, last));
        return accepts(node.received(TWO, new Accepted(DISK, BALLOT, first, last)));
    }

    private static List<Accept> accepts(List<Effect> effects) {
        var accepts = new ArrayList<Accept>();
        for (var effect : effects) {
            if (effect instanceof Effect.SendEarly(var to, Accept accept) && to.equals(TWO)) {
                accepts.add(accept);
            }
        }
        return accepts;
    }

    private static long bytes(List<Accept> accepts) {
        return accepts.stream().flatMap(accept -> accept.decrees().stream()).mapToLong(Decree::size).sum();
    }

    private static Decree decree(int bytes) {
        return new Decree.Payload(new byte[bytes]);
    }
}

package dev.synod.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.Effect.Deliver;
import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.Effect.SendEarly;
import dev.synod.paxos.Message.Accept;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * An {@code Opened} ends the votes of lower ballots, not their decrees: a higher ballot may have proposed those again.
 * So a ledger can have the {@code Opened} of a lower ballot behind that of a higher one. Spec:
 * {@code OnlyHigherReopens} in {@code AgreementProof.tla}.
 */
class OlderOpenedTest {

    private record Letter(NodeId from, NodeId to, Message message) {}

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final List<NodeId> ALL = List.of(ONE, TWO, THREE);

    private final Map<NodeId, PaxosNode> nodes = Map.of(
            ONE, Founders.paxosNode(ONE, ALL),
            TWO, Founders.paxosNode(TWO, ALL),
            THREE, Founders.paxosNode(THREE, ALL));
    private final ArrayDeque<Letter> letters = new ArrayDeque<>();
    private final List<Decree> ledgerOfTwo = new ArrayList<>();

    @Test
    void theClusterGoesOnIfOneAcceptOfARecoveryWasLost() {
        var start = presides(ONE, accept -> true);
        does(ONE, node(ONE).propose(List.of(new Decree.Payload(new byte[MessageLimits.STANDARD.message()]))));
        settle(ONE, accept -> false);
        // Node 1 alone votes for that command in slot 2, and for its next Opened in slot 3.
        var older = presides(ONE, accept -> false);
        // Node 2 hears of neither. It alone votes for its Opened in slot 2.
        var newer = presides(TWO, accept -> false);
        // Node 1 proposes both again, in two messages. Node 3 gets only the second.
        var repeating = presides(ONE, accept -> accept.first().equals(new Slot(3)));

        var last = presides(TWO, accept -> true);

        assertThat(List.of(start, older, newer, repeating, last)).isSorted();
        assertThat(ledgerOfTwo).containsExactly(
                new Decree.Opened(start),
                new Decree.Opened(newer),
                new Decree.Opened(older),
                new Decree.Opened(repeating),
                new Decree.Opened(last));
        assertThat(node(THREE).chosenThrough()).isEqualTo(new Slot(5));
    }

    /** All lose their president. Then this node opens a ballot, with the help of node 3. */
    private Ballot presides(NodeId president, Predicate<Accept> reachesThree) {
        ALL.forEach(id -> node(id).onQuorumSilent());
        node(THREE).onPatienceOver();
        does(president, node(president).onPatienceOver());
        settle(president, reachesThree);
        assertThat(node(president).isPresiding()).isTrue();
        return node(president).remembered().promised();
    }

    /** Only the president and node 3 reach each other. */
    private void settle(NodeId president, Predicate<Accept> reachesThree) {
        while (!letters.isEmpty()) {
            var letter = letters.remove();
            var isLost = !List.of(president, THREE).contains(letter.to())
                    || (letter.message() instanceof Accept accept
                            && letter.to().equals(THREE)
                            && !reachesThree.test(accept));
            if (!isLost) {
                does(letter.to(), node(letter.to()).received(letter.from(), letter.message()));
            }
            if (letters.isEmpty()) {
                ALL.forEach(id -> does(id, node(id).endTurn()));
            }
        }
    }

    private void does(NodeId id, List<Effect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Send send -> letters.add(new Letter(id, send.to(), send.message()));
                case SendEarly early -> letters.add(new Letter(id, early.to(), early.message()));
                case Deliver deliver when id.equals(TWO) -> ledgerOfTwo.addAll(deliver.decrees());
                default -> {} // nobody crashes, so nothing needs to be written
            }
        }
    }

    private PaxosNode node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }
}

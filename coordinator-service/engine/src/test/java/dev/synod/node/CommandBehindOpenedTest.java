package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Probe;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * A command may follow the {@code Opened} of a later ballot than its own, as an older {@code Opened} may: see
 * {@code OlderOpenedTest}. Its node has then queued it for the next president, who must not get it.
 */
class CommandBehindOpenedTest {

    private static final Duration MOMENT = Duration.ofMillis(20);

    private final Table table = new Table(3);
    private final List<Forward> forwards = new ArrayList<>();

    /** For each slot, the last decree that was sent to the voters and not lost. */
    private final TreeMap<Slot, Decree> proposed = new TreeMap<>();

    @Test
    void isAppliedOnceAndItsClientGetsTheOutcome() {
        var session = table.openSession();
        table.advance(Duration.ofSeconds(1));
        var first = table.president();
        var second = table.others(first).getFirst();
        var origin = table.others(first).getLast();
        var gap = first.status().chosenThrough().next();
        // The first president alone votes for two commands that fill a message each, and then for ours.
        onlyLetThrough(first, accept -> false);
        var unused = List.of(
                LargeEvents.publish(first, session, "bulk", 11), LargeEvents.publish(first, session, "bulk", 11));
        table.advance(MOMENT);
        var opening = new Command.OpenSession(new ProcessName("once"), Duration.ofHours(1), Map.of(), Optional.empty());
        var answer = origin.submit(opening, Duration.ofSeconds(30));
        table.advance(MOMENT);
        var command = forwards.getFirst().commands().getFirst().payload();
        // The second alone votes for its Opened. The first proposes all again, and the first message is lost.
        var newer = presides(second, origin, accept -> false);
        presides(first, origin, accept -> accept.first().isAbove(gap));
        // The second finds its Opened and our command, and for a while chooses only what comes before the command.
        presides(second, origin, accept -> !accept.decrees().contains(command));
        table.advance(Duration.ofMillis(200));
        assertThat(proposed).containsEntry(gap, new Decree.Opened(newer));
        assertThat(origin.status().chosenThrough()).isEqualTo(gap.next());
        assertThat(answer).isNotDone();

        onlyLetThrough(second, accept -> true);
        table.advance(Duration.ofSeconds(2));

        assertThat(proposed.values()).containsOnlyOnce(command);
        assertThat(proposed).containsEntry(gap.plus(2), command);
        assertThat(origin.status().chosenThrough()).isEqualTo(proposed.lastKey());
        assertThat(answer).isCompletedWithValueMatching(it -> it instanceof Answer.Done<Outcome> done
                && done.value() instanceof Outcome.SessionOpened
                && done.position().number() == gap.plus(2).number());
    }

    /** Only the two reach each other, until the first of them presides in a new ballot. */
    private Ballot presides(Node president, Node voter, Predicate<Accept> arrives) {
        var before = voter.status().ballot();
        table.all().forEach(one -> table.all().forEach(other -> table.cut(one.status().self(), other.status().self())));
        table.mend(president.status().self(), voter.status().self());
        onlyLetThrough(president, arrives);
        for (int left = 250; left > 0 && !presidesAbove(president, before); left--) {
            table.advance(MOMENT);
        }
        assertThat(presidesAbove(president, before)).isTrue();
        table.advance(MOMENT);
        return president.status().ballot();
    }

    private static boolean presidesAbove(Node node, Ballot ballot) {
        return node.status().role() == NodeStatus.Role.PRESIDING && node.status().ballot().isAbove(ballot);
    }

    /** No other node can open a ballot, and only these proposals arrive. */
    private void onlyLetThrough(Node president, Predicate<Accept> arrives) {
        var self = president.status().self();
        table.lose(message -> (message instanceof Consensus(Probe probe) && !probe.ballot().node().equals(self))
                || !passes(message, arrives));
    }

    private boolean passes(PeerMessage message, Predicate<Accept> arrives) {
        if (message instanceof Forward forward) {
            forwards.add(forward);
        }
        if (message instanceof Consensus(Accept accept)) {
            if (!arrives.test(accept)) {
                return false;
            }
            for (int index = 0; index < accept.decrees().size(); index++) {
                proposed.put(accept.first().plus(index), accept.decrees().get(index));
            }
        }
        return true;
    }
}

package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.NodeSettings.Limits;
import dev.synod.node.PeerMessage.Forward;
import dev.synod.node.PeerMessage.Forwarded;
import dev.synod.node.PeerMessage.RequestId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An observer writes the commands that it forwards. That must not give it more than the API gives. */
class ForgedCommandsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final NodeId OBSERVER = new NodeId(77);
    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));

    private final Table table = new Table(3, 3, Limits.STANDARD.withCapacity(StateMeter.LEAST));
    private final Node president = elect();
    private long number;

    /** The ledger shows the ids of a voter's requests. The voter would tell its client the outcome of the forgery. */
    @Test
    void itCannotAnswerTheRequestOfAVoter() {
        var voter = table.others(president).getFirst();
        table.wait(voter.submit(HARMLESS, WITHIN));
        var last = CommandEnvelope.decode(table.lastCommand()).id();
        var next = new RequestId(last.origin(), last.life(), last.number() + 1);

        forward(new CommandEnvelope(FeatureLevel.NEWEST, next, Instant.EPOCH, HARMLESS));
        var open = new Command.OpenSession(new ProcessName("honest"), WITHIN, Map.of(), Optional.empty());

        assertThat(valueOf(table.wait(voter.submit(open, WITHIN)))).isInstanceOf(Outcome.SessionOpened.class);
    }

    private void forward(CommandEnvelope envelope) {
        var command = new Forwarded(++number, envelope.encode());
        president.received(OBSERVER, new Forward(president.status().ballot(), 7, 0, List.of(command)));
    }

    private Node elect() {
        table.advance(Duration.ofSeconds(2));
        return table.president();
    }

    private static <T> T valueOf(Answer<T> answer) {
        return ((Answer.Done<T>) answer).value();
    }
}

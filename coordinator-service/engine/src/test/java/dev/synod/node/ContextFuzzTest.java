package dev.synod.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Any text in the header {@code Synod-Context} is a context or is refused. A context that the state accepts spoils
 * nothing: its session can publish, others can read that, and whatever they are told they can send back.
 */
public final class ContextFuzzTest extends FuzzTarget {

    private static final TopicName ORDERS = new TopicName("orders");
    private static final SessionId FIRST = new SessionId(new ProcessName("billing-0"), new Position(1));
    private static final Duration TTL = Duration.ofSeconds(10);

    @Override
    protected Map<String, byte[]> seeds() {
        var seeds = new TreeMap<String, byte[]>();
        seeds.put("nothing", "lamport=0".getBytes(ISO_8859_1));
        seeds.put("an event", "lamport=3;billing-0@1=1,synod=2".getBytes(ISO_8859_1));
        seeds.put("unordered", "lamport=4;synod=2,billing-0@1=2".getBytes(ISO_8859_1));
        seeds.put("a retired process", "lamport=1;mail@99=17".getBytes(ISO_8859_1));
        seeds.put("the largest number", "lamport=9007199254740991;synod=2".getBytes(ISO_8859_1));
        return seeds;
    }

    @Override
    protected Verdict read(byte[] input) {
        CausalContext told;
        try {
            told = CausalContext.parse(new String(input, ISO_8859_1));
        } catch (IllegalArgumentException refused) {
            return Verdict.REFUSED;
        }
        assertThat(CausalContext.parse(told.toString())).isEqualTo(told);
        checkTaken(told);
        return Verdict.READ;
    }

    private static void checkTaken(CausalContext told) {
        var state = new CoordinationState();
        apply(state, 1, new Command.OpenSession(FIRST.process(), TTL, Map.of(), Optional.empty()));
        apply(state, 2, publish(FIRST));
        apply(state, 3, publish(FIRST));
        var open = new Command.OpenSession(new ProcessName("web-1"), TTL, Map.of(), Optional.empty());
        if (apply(state, 4, new Command.WithContext(told, open)) instanceof Outcome.SessionOpened(var opened)) {
            apply(state, 5, publish(opened.id()));
            apply(state, 6, new Command.CloseSession(opened.id()));
        }
        apply(state, 7, new Command.WithContext(told, publish(FIRST)));
        assertThat(apply(state, 8, publish(FIRST))).isInstanceOf(Outcome.Published.class);
        byte[] written = state.write();
        assertThat(CoordinationState.read(ByteBuffer.wrap(written)).write()).isEqualTo(written);
    }

    private static Command publish(SessionId session) {
        var draft = new EventDraft("placed", Optional.empty(), EventContent.Json.of("{}"), List.of());
        return new Command.Publish(session, ORDERS, List.of(draft), Optional.empty());
    }

    private static Outcome apply(CoordinationState state, long slot, Command command) {
        var id = new PeerMessage.RequestId(new NodeId(1), 1, slot);
        var sent = EncodedCommand.of(new CommandEnvelope(FeatureLevel.FIRST, id, Instant.EPOCH, command));
        var proposed = CommandEnvelope.decode(sent.decree(state.highestLamport()));
        var applied = state.apply(new Position(slot), proposed.at(), proposed.command());
        state.check();
        var after = state.known(applied.context(), state.topics().events(ORDERS, 0, 100));
        for (var context : List.of(applied.context(), after)) {
            assertThat(state.objection(CausalContext.parse(context.toString()))).isEmpty();
            assertThat(context.lamport().time()).isLessThanOrEqualTo(state.highestLamport());
        }
        return applied.outcome();
    }
}

package dev.synod.server.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.paxos.Slot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node of an older release passes on only the fields that it knows. */
class OlderRelayTest {

    /** Otherwise the node that asked would tell a client that its session was renewed, although it is about to end. */
    @Test
    void anAnswerThatHasLostItsPostponedSessionsAnswersNoQuestion() {
        var answer = new ReadFrom(7, 1, new Slot(9), List.of(SessionId.parse("late@3")));
        var wire = PeerMessages.toWire(answer).toBuilder();
        assertThat(PeerMessages.fromWire(wire.build())).isEqualTo(answer);

        wire.setReadFrom(wire.getReadFrom().toBuilder().clearPostponed().clearNumberWithPostponed());

        assertThat(PeerMessages.fromWire(wire.build())).isEqualTo(new ReadFrom(7, 0, new Slot(9), List.of()));
    }
}

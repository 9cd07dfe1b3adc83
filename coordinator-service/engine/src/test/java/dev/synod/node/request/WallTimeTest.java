package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.SnapshotMetadata;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WallTimeTest {

    private static final Ballot BALLOT = new Ballot(7, new NodeId(2));
    private static final Instant AT = Instant.ofEpochSecond(256, 3);
    private static final Decree.Payload TIME = new WallTime(AT, Optional.of(BALLOT)).encode();

    private static List<StampedEvent> events() {
        var state = new CoordinationState();
        var before = SnapshotMetadata.of(Configuration.founding(Founders.addresses(3)));
        for (Decree decree : List.of(new Decree.Opened(BALLOT), TIME)) {
            AppliedState.apply(state, before, decree);
            before = before.with(decree, 10);
        }
        return state.topics().events(new TopicName("synod.members"), 0, 10);
    }

    @Test
    void aPresidencyHasOneEventWithItsTime() {
        assertThat(events()).extracting(StampedEvent::publishedAt).containsExactly(AT);
    }

    @Test
    void keepsItsBytes() {
        assertThat(HexFormat.of().formatHex(TIME.bytes())).isEqualTo("ff" + "0000000000000100" + "03" + "01" + "0702");
    }

    @Test
    void aDamagedOneChangesNothing() {
        for (int length = 0; length < TIME.size() + 2; length++) {
            var damaged = new Decree.Payload(Arrays.copyOf(TIME.bytes(), length));
            assertThat(WallTime.read(damaged).isPresent()).isEqualTo(length == TIME.size());
        }
    }

    @Test
    void aPeerCannotForwardOne() {
        assertThat(EncodedCommand.read(TIME)).isEmpty();
    }
}

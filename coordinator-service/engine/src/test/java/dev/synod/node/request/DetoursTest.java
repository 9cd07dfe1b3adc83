package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DetoursTest {

    private static final NodeId SELF = new NodeId(1_000_001);
    private static final NodeId VOTER = new NodeId(2);
    private static final NodeId PRESIDENT = new NodeId(3);

    /** Found by the simulation at seed 714: the observer's requests were lost for ten seconds. */
    @Test
    void anObserverThatLeavesItsSourceSendsNothingThroughItAnyMore() {
        var receivers = new ArrayList<NodeId>();
        var pace = new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400));
        var detours = new Detours(
                (to, message) -> receivers.add(to),
                NodeSettings.founding(SELF, Founders.addresses(3), pace, NodeSettings.Limits.STANDARD));
        var question = new AskPosition(1, 1, List.of(), Optional.empty());
        detours.connectTo(new TreeMap<>(Map.of(VOTER, "two:1", PRESIDENT, "three:1")));
        var answer = new ReadFrom(1, 1, Slot.ZERO, List.of());
        detours.received(VOTER, new Relayed(PRESIDENT, SELF, answer), node -> true, 0);

        detours.send(PRESIDENT, question);
        detours.connectTo(new TreeMap<>(Map.of(PRESIDENT, "three:1")));
        detours.send(PRESIDENT, question);

        assertThat(receivers).containsExactly(VOTER, PRESIDENT);
    }
}

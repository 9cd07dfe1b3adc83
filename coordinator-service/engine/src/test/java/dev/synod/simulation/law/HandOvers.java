package dev.synod.simulation.law;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.world.Roll;
import dev.synod.simulation.world.Watch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Knows which ballots were opened in order: by a node that the president had asked to take over, or by the only voter,
 * which had not been restarted and so had no reason to.
 */
public final class HandOvers implements Watch {

    private final Roll roll;
    private final Set<Ballot> inOrder = new HashSet<>();
    private final Set<NodeId> asked = new HashSet<>();
    private final Set<NodeId> restarted = new HashSet<>();

    HandOvers(Roll roll) {
        this.roll = roll;
    }

    public boolean wasInOrder(Ballot ballot) {
        return inOrder.contains(ballot);
    }

    @Override
    public void started(NodeId node, int life, List<Persist> memory) {
        restarted.add(node);
        asked.remove(node);
    }

    @Override
    public void delivered(NodeId from, NodeId to, PeerMessage message) {
        if (message instanceof PeerMessage.Consensus(Message.TakeOver request)) {
            asked.add(to);
        }
    }

    @Override
    public void appended(NodeId node, Persist record) {
        if (record instanceof Promised(Ballot ballot) && ballot.node().equals(node)) {
            boolean alone = roll.latest().voters().nodes().equals(List.of(node));
            if (asked.contains(node) || (alone && !restarted.contains(node))) {
                inOrder.add(ballot);
            }
            restarted.remove(node);
        }
    }

    @Override
    public void turned(NodeId node, NodeStatus status) {
        asked.remove(node);
    }
}

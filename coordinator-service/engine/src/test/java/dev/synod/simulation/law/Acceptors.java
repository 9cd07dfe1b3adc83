package dev.synod.simulation.law;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.Vote;
import dev.synod.simulation.world.Watch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The books of all acceptors, kept from what became durable on their disks. Law: P1A, at the door of the journal. */
final class Acceptors implements Watch {

    private final Map<NodeId, Acceptor> acceptors = new HashMap<>();

    private static final class Acceptor {

        private final AcceptorBook durable = new AcceptorBook();
        private Ballot written = Ballot.ZERO;
        private Ballot beforeTurn = Ballot.ZERO;
        private int life;
        private boolean isReplaced;
    }

    @Override
    public void started(NodeId node, int life, List<Persist> memory) {
        Acceptor acceptor = of(node);
        acceptor.life = life;
        acceptor.written = acceptor.durable.promised();
        acceptor.beforeTurn = acceptor.written;
    }

    @Override
    public void diskReplaced(NodeId node) {
        of(node).isReplaced = true;
    }

    @Override
    public void turned(NodeId node, NodeStatus status) {
        of(node).beforeTurn = durable(node).promised();
    }

    @Override
    public void appended(NodeId node, Persist record) {
        Acceptor acceptor = of(node);
        if (record instanceof Voted voted) {
            raise(node, acceptor, voted.ballot(), record);
        } else if (record instanceof Promised promised) {
            raise(node, acceptor, promised.ballot(), record);
        }
    }

    private static void raise(NodeId node, Acceptor acceptor, Ballot ballot, Persist record) {
        Law.P1A.check(
                !ballot.isBelow(acceptor.written),
                () -> "node " + node + " has promised " + acceptor.written + " and writes " + record);
        acceptor.written = ballot;
    }

    @Override
    public void durable(NodeId node, Persist record) {
        durable(node).take(record);
    }

    /** A compacted journal must still have all promises and votes that bind the node. */
    @Override
    public void compacted(NodeId node, Slot through, Optional<Snapshot> snapshot, List<Persist> memory) {
        Acceptor acceptor = of(node);
        Law.PERSIST_FIRST.check(
                snapshot.isPresent(),
                () -> "node " + node + " compacts through " + through + " to a snapshot that is not durable");
        if (acceptor.isReplaced) {
            return; // nothing binds it
        }
        AcceptorBook compacted = new AcceptorBook();
        memory.forEach(compacted::take);
        Law.P1A.check(
                !compacted.promised().isBelow(acceptor.durable.promised()),
                () -> "node " + node + " has promised " + acceptor.durable.promised() + " and compacts with "
                        + compacted.promised());
        for (Vote vote : acceptor.durable.votesAbove(through)) {
            boolean told = compacted.vote(vote.slot()).filter(vote::equals).isPresent()
                    || !vote.slot().isAbove(compacted.chosenThrough());
            Law.P2C.check(told, () -> "node " + node + " compacts through " + through + " without its " + vote);
        }
        acceptor.durable.compact(through);
    }

    /** What the disk of {@code node} says now. */
    AcceptorBook durable(NodeId node) {
        return of(node).durable;
    }

    /**
     * What {@code node} had durably promised at the end of its last turn. Messages that waited for a sync since then
     * may be older than the other records of that sync.
     */
    Ballot promisedBeforeTurn(NodeId node) {
        return of(node).beforeTurn;
    }

    int life(NodeId node) {
        return of(node).life;
    }

    private Acceptor of(NodeId node) {
        return acceptors.computeIfAbsent(node, unknown -> new Acceptor());
    }
}

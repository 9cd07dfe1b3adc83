package dev.synod.simulation.law;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Effect.Learned;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.simulation.world.EventQueue;
import dev.synod.simulation.world.Marks;
import dev.synod.simulation.world.Roll;
import dev.synod.simulation.world.Watch;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * All checkers that watch the ports, told of everything in one order: first the books, then the checkers that read
 * them.
 */
public final class Lawbook implements Watch {

    private final Ledger ledger;
    private final Acceptors acceptors = new Acceptors();
    private final Register register;
    private final HandOvers handOvers;
    private final ReplacedDisks disks = new ReplacedDisks();
    private final List<Watch> watches;

    public Lawbook(Electorates electorates, EventQueue queue, Marks marks) {
        ledger = new Ledger(electorates, queue::moment, queue::now);
        register = new Register(ledger, acceptors);
        handOvers = new HandOvers(register);
        watches = List.of(
                handOvers,
                acceptors,
                new AgreementChecker(ledger, acceptors),
                new PromiseChecker(ledger, acceptors),
                new ProposalChecker(ledger, acceptors, marks),
                new FoundingChecker(ledger),
                new TurnChecker(),
                new FloodChecker(queue::now),
                new LevelChecker(ledger),
                new Marker(marks));
    }

    /** What the disks of all nodes say is chosen. */
    public Ledger ledger() {
        return ledger;
    }

    /** Who belongs to the cluster. */
    public Roll roll() {
        return register;
    }

    /** Which presidencies followed another in order. */
    public HandOvers handOvers() {
        return handOvers;
    }

    private void tell(Consumer<Watch> what) {
        for (Watch watch : watches) {
            what.accept(watch);
        }
    }

    @Override
    public void started(NodeId node, int life, List<Persist> memory) {
        tell(watch -> watch.started(node, life, memory));
    }

    @Override
    public void installed(NodeId node, int level) {
        tell(watch -> watch.installed(node, level));
    }

    @Override
    public void diskReplaced(NodeId node) {
        disks.replaced(node);
        tell(watch -> watch.diskReplaced(node));
    }

    @Override
    public void appended(NodeId node, Persist record) {
        if (!disks.isVoid(node, record)) {
            tell(watch -> watch.appended(node, record));
        }
    }

    @Override
    public void durable(NodeId node, Persist record) {
        if (!disks.isVoid(node, record)) {
            tell(watch -> watch.durable(node, record));
        } else if (record instanceof Voted voted) {
            acceptors.durable(node, new Learned(voted.first(), voted.decrees())); // it has the decrees, but no vote
        }
    }

    @Override
    public void compacted(NodeId node, Slot through, Optional<Snapshot> snapshot, List<Persist> memory) {
        tell(watch -> watch.compacted(node, through, snapshot, memory));
    }

    @Override
    public void sent(NodeId from, NodeId to, PeerMessage message) {
        if (!disks.isVoid(from, message)) {
            tell(watch -> watch.sent(from, to, message));
        }
    }

    @Override
    public void delivered(NodeId from, NodeId to, PeerMessage message) {
        tell(watch -> watch.delivered(from, to, message));
    }

    @Override
    public void turned(NodeId node, NodeStatus status) {
        tell(watch -> watch.turned(node, status));
    }

    @Override
    public void waited(NodeId node, int times) {
        tell(watch -> watch.waited(node, times));
    }

    @Override
    public void crashed(NodeId node, String where) {
        tell(watch -> watch.crashed(node, where));
    }
}

package dev.synod.simulation.law;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Effect.AnsweredFounding;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.FoundingAttempt;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.simulation.world.Watch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts who has adopted which founding record: disks may adopt the same one in different attempts. Laws: FOUNDED_ONCE,
 * ONE_DISK, and PERSIST_FIRST for what binds a disk to it.
 */
final class FoundingChecker implements Watch {

    private final Ledger ledger;
    private final Map<Beginning, Set<NodeId>> adopted = new HashMap<>();
    private final Map<NodeId, FoundingAttempt> answered = new HashMap<>();
    private final Map<NodeId, Configuration> known = new TreeMap<>();

    private record Beginning(Slot first, Configuration initial) {}

    FoundingChecker(Ledger ledger) {
        this.ledger = ledger;
    }

    @Override
    public void started(NodeId node, int life, List<Persist> memory) {
        if (memory.isEmpty()) {
            answered.remove(node);
        }
    }

    @Override
    public void durable(NodeId node, Persist record) {
        if (record instanceof AnsweredFounding(FoundingAttempt attempt)) {
            answered.put(node, attempt);
        } else if (record instanceof Founded founded) {
            ledger.adopted(founded.first());
            adopted.computeIfAbsent(new Beginning(founded.first(), founded.initial()), unknown -> new HashSet<>())
                    .add(node);
            Law.FOUNDED_ONCE.check(
                    adopted.keySet().stream().map(Beginning::initial).distinct().count() == adopted.size(),
                    () -> "the same disks begin at different slots: " + adopted);
            List<Beginning> established = adopted.entrySet().stream()
                    .filter(entry -> 2 * entry.getValue().size() > entry.getKey().initial().members().size())
                    .map(Map.Entry::getKey)
                    .toList();
            Law.FOUNDED_ONCE.check(established.size() <= 1, () -> "majorities have adopted " + adopted);
            established.forEach(one -> ledger.founded(one.first(), one.initial()));
        }
    }

    @Override
    public void turned(NodeId node, NodeStatus status) {
        var latest = status.membership().configuration();
        if (!latest.equals(known.put(node, latest))) {
            known.forEach((other, theirs) -> latest.voters().disks().forEach((voter, disk) -> Law.ONE_DISK.check(
                    theirs.voters().disks().getOrDefault(voter, disk).equals(disk),
                    () -> "nodes " + node + " and " + other + " know node " + voter + " by different disks")));
        }
    }

    @Override
    public void crashed(NodeId node, String where) {
        known.remove(node);
    }

    @Override
    public void sent(NodeId from, NodeId to, PeerMessage message) {
        if (message instanceof PeerMessage.Consensus(Message.EmptyDisk answer)) {
            // One sync may cover the answers to two attempts. The earlier one is then like a message that was delayed.
            Law.PERSIST_FIRST.check(
                    answered.containsKey(from) && answered.get(from).compareTo(answer.attempt()) >= 0,
                    () -> "node " + from + " says " + answer + " and its disk remembers " + answered.get(from));
        }
    }
}

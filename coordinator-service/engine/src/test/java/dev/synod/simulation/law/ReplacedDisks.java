package dev.synod.simulation.law;

import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Refused;
import dev.synod.paxos.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A node whose disk was replaced is another acceptor, which nobody counts: what it promises and votes binds nobody. But
 * it may not speak for the lost disk, nor open ballots under its old id. Laws: P1A, B1.
 */
final class ReplacedDisks {

    private final Set<NodeId> replaced = new HashSet<>();
    private final Map<NodeId, DiskId> used = new HashMap<>();
    private final Set<DiskId> lost = new HashSet<>();

    void replaced(NodeId node) {
        replaced.add(node);
        Optional.ofNullable(used.get(node)).ifPresent(lost::add);
    }

    /** Whether the record is a promise or a vote that does not count. */
    boolean isVoid(NodeId node, Persist record) {
        return switch (record) {
            case Promised promised -> isVoid(node, promised.ballot());
            case Voted voted -> isVoid(node, voted.ballot());
            default -> false;
        };
    }

    private boolean isVoid(NodeId node, Ballot ballot) {
        Law.B1.check(
                !replaced.contains(node) || !ballot.node().equals(node),
                () -> "node " + node + " has a new disk and opens " + ballot);
        return replaced.contains(node);
    }

    /** Whether the message tells a promise or a vote that does not count. */
    boolean isVoid(NodeId from, PeerMessage message) {
        DiskId disk =
                switch (message) {
                    case Consensus(Promise promise) -> promise.disk();
                    case Consensus(Accepted accepted) -> accepted.disk();
                    case Consensus(Confirmed confirmed) -> confirmed.disk();
                    default -> null;
                };
        if (disk == null) {
            return replaced.contains(from) && message instanceof Consensus(Refused refused);
        }
        Law.P1A.check(!lost.contains(disk), () -> "node " + from + " speaks for its lost disk: " + message);
        used.put(from, disk);
        return replaced.contains(from);
    }
}

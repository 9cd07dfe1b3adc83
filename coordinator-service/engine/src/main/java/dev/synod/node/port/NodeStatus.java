package dev.synod.node.port;

import dev.synod.coordination.StateMeter;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.PaxosNode;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable snapshot of a node's status, for health, metrics and {@code GET /v1/cluster}.
 *
 * @param president the president that this node hears, or the node itself; empty if it hears none
 * @param ballot the highest ballot that it has promised or heard of
 * @param announced the last chosen slot that a president has announced
 * @param ready whether it has applied all announced slots, and is in contact with the president
 * @param readers number of nodes that learn from this one without a vote
 * @param lastTurnNanos the time of the loop's last turn, as {@link NodeClock#nanos}
 */
public record NodeStatus(
        NodeId self,
        Role role,
        Optional<NodeId> president,
        Ballot ballot,
        Slot chosenThrough,
        Slot appliedThrough,
        Slot announced,
        boolean ready,
        Membership membership,
        Storage storage,
        List<Peer> peers,
        int readers,
        int mailbox,
        int pending,
        long lastTurnNanos) {

    /**
     * Whether this node knows that {@code peer} is a voter without a connection to it. Every voter connects to every
     * other, so only a voter can know that.
     *
     * @param connected this node and those that have a connection to it; empty if the transport does not tell
     */
    public boolean lacksConnection(NodeId peer, Set<NodeId> connected) {
        return membership.voting()
                && connected.contains(self)
                && membership.configuration().isVoter(peer)
                && !connected.contains(peer);
    }

    /** This status for a node whose loop is stalled. Such a node neither hears a president nor presides. */
    public NodeStatus asStalled() {
        return new NodeStatus(
                self,
                role == Role.PRESIDING ? Role.FOLLOWING : role,
                Optional.empty(),
                ballot,
                chosenThrough,
                appliedThrough,
                announced,
                false,
                membership,
                storage.asStalled(),
                peers,
                readers,
                mailbox,
                pending,
                lastTurnNanos);
    }

    public enum Role {
        FOLLOWING,
        PROBING,
        PREPARING,
        PRESIDING,
        OBSERVING;

        public static Role of(PaxosNode paxos) {
            if (paxos.isPresiding()) {
                return PRESIDING;
            }
            if (paxos.isPreparing()) {
                return PREPARING;
            }
            if (!paxos.isVoter()) {
                return OBSERVING;
            }
            return paxos.isProbing() ? PROBING : FOLLOWING;
        }
    }

    /**
     * The members of the cluster, as far as this node knows.
     *
     * @param configuration the last chosen configuration
     * @param governing the configuration in force; it differs while a change is in progress
     * @param voting whether this node votes
     * @param settled whether no change is in progress
     * @param source the node from which this one learns, if it does not vote
     * @param obstacle why this node does not vote although it is meant to, and the remedy; empty if it votes
     * @param replaced whether the cluster knows this node's id by another disk, so that it needs a new id
     */
    public record Membership(
            Configuration configuration,
            Configuration governing,
            boolean voting,
            boolean settled,
            Optional<NodeId> source,
            Optional<String> obstacle,
            boolean replaced) {}

    /**
     * The state of the node's ledger, snapshot, disk and memory.
     *
     * @param firstRetained the first slot that is not truncated
     * @param lastSnapshot the last slot in the latest snapshot; {@link Slot#ZERO} if there is none
     * @param ledgerBytes about how many bytes the decrees in memory take
     * @param diskFull whether the disk is full. The node then cannot vote, or cannot catch up, until space is free
     * @param slow whether the disk is so slow that another node should preside
     * @param stateDiffers whether this node's state is not that of the majority; on a president also whether the voters
     *     differ, and no majority agrees
     * @param stalled whether a turn of the loop has been blocked for seconds, usually by a disk that hangs. Most of the
     *     status is then from the time before
     * @param longestTurn the longest turn of the loop in the last 10 to 20 seconds
     * @param memory the memory of the replicated state, and its limit
     */
    public record Storage(
            Slot firstRetained,
            Slot lastSnapshot,
            long ledgerBytes,
            boolean diskFull,
            boolean slow,
            boolean stateDiffers,
            boolean stalled,
            Duration longestTurn,
            StateMeter.Memory memory) {

        private Storage asStalled() {
            return new Storage(
                    firstRetained, lastSnapshot, ledgerBytes, diskFull, slow, stateDiffers, true, longestTurn, memory);
        }
    }

    /**
     * Another member, as this node sees it.
     *
     * @param lastHeard time since the last message from it; empty if there was none
     * @param withoutReport how long this president has heard the voter without a sign that it votes; usually zero
     */
    public record Peer(NodeId id, Optional<Duration> lastHeard, Slot chosenThrough, Duration withoutReport) {

        private static final Duration LONGEST_WITHOUT_REPORT = Duration.ofSeconds(10);

        /** Whether this president knows that the voter runs but does not vote. */
        public boolean failsToVote() {
            return withoutReport.compareTo(LONGEST_WITHOUT_REPORT) > 0;
        }
    }
}

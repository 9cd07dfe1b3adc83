package dev.synod.node.port;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.SessionId;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The messages between nodes: those of Paxos, requests for the president, and messages that keep observers up to date.
 */
public sealed interface PeerMessage {

    record Consensus(Message message) implements PeerMessage {}

    /**
     * Forwards commands to the president. It may propose them only in {@code ballot}. The sender may repeat them: the
     * president proposes each request once.
     *
     * @param life random number of the sending node's current run, see {@link RequestId}
     * @param settledBelow all requests with a lower number are finished, so the president may forget them
     */
    record Forward(Ballot ballot, long life, long settledBelow, List<Forwarded> commands) implements PeerMessage {}

    /**
     * One forwarded command.
     *
     * @param payload the payload to propose, which contains the request id
     */
    record Forwarded(long number, Decree.Payload payload) {}

    /** The president did not propose these requests, because a limit is reached or it cannot read them. */
    record Overloaded(long life, List<Long> numbers) implements PeerMessage {}

    /**
     * Asks the president for a read position (Raft: ReadIndex). It answers after a quorum has confirmed its ballot.
     *
     * @param renewals sessions to renew when the ballot is confirmed
     * @param confirmation what the sender would answer to a heartbeat now. Of three voters, it and the president are a
     *     quorum, so the president need not ask the third
     */
    record AskPosition(
            long life, long number, List<SessionId> renewals, Optional<Message.Confirmed> confirmation)
            implements PeerMessage {}

    /**
     * Answers {@link AskPosition}: the reads are linearizable on a state that includes slot {@code through}.
     *
     * @param postponed the sessions that were not renewed, mostly because their expiry is proposed. The receiver must
     *     not answer their renewals, and asks for them again
     */
    record ReadFrom(long life, long number, Slot through, List<SessionId> postponed) implements PeerMessage {}

    /**
     * Asks for all chosen decrees from {@code from} on, now and in future. The sender must repeat this regularly, or
     * the receiver stops sending.
     *
     * @param from {@link Slot#ZERO} if the sender has no state and needs a snapshot
     * @param address the address at which other nodes can learn from the sender; empty if it does not listen
     * @param disk the disk with which the sender would vote; empty if its journal does not survive a restart
     * @param capacity how large a replicated state the sender can hold, in bytes
     * @param reachedBy the members that have connected to the sender's address; empty if it has no disk, or its release
     *     does not say
     * @param isUnverified whether it came without the rights of a member, so that anybody may have sent it. This is
     *     not sent: the receiver's transport sets it
     */
    record Follow(
            Slot from,
            Optional<String> address,
            Optional<DiskId> disk,
            SupportedLevels levels,
            long capacity,
            Optional<Set<NodeId>> reachedBy,
            boolean isUnverified)
            implements PeerMessage {

        public Follow unverified() {
            return new Follow(from, address, disk, levels, capacity, reachedBy, true);
        }
    }

    /** Answers {@link Follow}: learn from one of these nodes instead. Never empty. */
    record Elsewhere(SortedMap<NodeId, String> sources) implements PeerMessage {}

    /**
     * Tells nodes that learn from the sender who presides.
     *
     * @param presidency the president's ballot, as far as the sender knows
     * @param announced the last slot that the sender knows to be chosen
     * @param age nanoseconds since a voter heard the president, summed up over all nodes on the way. Without it, two
     *     nodes that learn from each other would never notice that the president is gone
     */
    record PresidentNews(Optional<Ballot> presidency, Slot announced, long age) implements PeerMessage {

        public PresidentNews {
            if (age < 0) {
                throw new IllegalArgumentException("age must be 0 or more, not " + age);
            }
        }
    }

    /**
     * A regular report to the president. Of an observer's, only the digests count.
     *
     * @param syncNanos how long a sync of its disk has taken lately
     * @param state the newest digest of its state
     * @param difference the digest that showed that its state is not that of the majority; empty if none did
     * @param capacity how large a replicated state it can hold, in bytes: at least {@link StateMeter#LEAST}
     */
    record Report(
            long syncNanos,
            SupportedLevels levels,
            Optional<StateDigest> state,
            Optional<StateDigest> difference,
            long capacity)
            implements PeerMessage {

        public Report {
            if (capacity < StateMeter.LEAST) {
                throw new IllegalArgumentException("no voter can hold only " + capacity + " bytes");
            }
        }
    }

    /** Tells a node that its state differs from that of the majority, whose digest this is. */
    record StateDiffers(StateDigest majority) implements PeerMessage {}

    /** Asks for the next part of the snapshot up to slot {@code through}. */
    record AskPart(Slot through, long offset) implements PeerMessage {}

    /**
     * A part of a snapshot. A node that asks for truncated decrees gets the first part without asking for it. If
     * it goes on asking for them, that part is repeated without bytes.
     *
     * @param size size of the whole snapshot in bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Part(Slot through, long offset, long size, byte[] bytes) implements PeerMessage {}

    /** Asks the president to change the cluster itself. */
    record AskAdmin(long life, long number, AdminRequest request) implements PeerMessage {}

    /** Answers {@link AskAdmin}. */
    record AdminAnswer(long life, long number, AdminDecision decision) implements PeerMessage {}

    /**
     * Carries a request to the president, or the answer to it, through a node that both reach.
     *
     * @param from the node that wrote the message
     * @param to the node that shall get it
     */
    record Relayed(NodeId from, NodeId to, PeerMessage message) implements PeerMessage {

        public Relayed {
            if (!isPossible(message)) {
                throw new IllegalArgumentException("this message must come directly: " + message);
            }
        }

        /** Whether the message may go through another node. Those of Paxos and of snapshots go directly. */
        public static boolean isPossible(PeerMessage message) {
            return isAnswer(message) || isRequest(message);
        }

        public static boolean isAnswer(PeerMessage message) {
            return message instanceof Overloaded || message instanceof ReadFrom || message instanceof AdminAnswer;
        }

        /** Whether the message asks the president for something. */
        public static boolean isRequest(PeerMessage message) {
            return message instanceof Forward || message instanceof AskPosition || message instanceof AskAdmin;
        }
    }

    /**
     * Identifies a request that a node received from a client.
     *
     * @param origin the node that received it
     * @param life a random number for each start of the node, so that no id is used twice
     * @param number a counter since the node's start
     */
    record RequestId(NodeId origin, long life, long number) {}
}

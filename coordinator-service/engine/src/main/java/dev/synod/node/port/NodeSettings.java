package dev.synod.node.port;

import dev.synod.coordination.StateMeter;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a node.
 *
 * @param members the initial members of the cluster and their addresses. A node that is not among them only learns,
 *     until it is added as a member; it contacts these nodes first
 * @param address the address at which other nodes reach this one; empty if it does not listen
 * @param replaces the permanently lost member that this node replaces
 * @param heartbeat interval between a president's heartbeats. A short one costs CPU; a long one delays the detection of
 *     failures
 * @param patience how long a node waits for a heartbeat before it tries to preside (Raft: election timeout); several
 *     heartbeats
 * @param level the highest feature level that this node supports. Only tests use another one than {@link
 *     FeatureLevel#NEWEST}
 */
public record NodeSettings(
        NodeId self,
        SortedMap<NodeId, String> members,
        Optional<String> address,
        Optional<NodeId> replaces,
        Duration heartbeat,
        Duration patience,
        Limits limits,
        int level) {

    public NodeSettings {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one member");
        }
        if (heartbeat.compareTo(patience) >= 0) {
            throw new IllegalArgumentException(
                    "the heartbeat " + heartbeat + " must be shorter than the patience " + patience);
        }
    }

    /** Returns the settings of an initial member. */
    public static NodeSettings founding(NodeId self, SortedMap<NodeId, String> members, Pace pace, Limits limits) {
        var address = Optional.ofNullable(members.get(self));
        return new NodeSettings(
                self,
                members,
                address,
                Optional.empty(),
                pace.heartbeat(),
                pace.patience(),
                limits,
                FeatureLevel.NEWEST);
    }

    /** Returns a copy for a release that supports this feature level. */
    public NodeSettings withLevel(int supported) {
        return new NodeSettings(self, members, address, replaces, heartbeat, patience, limits, supported);
    }

    /** The interval between heartbeats, and how long the other nodes wait for one. */
    public record Pace(Duration heartbeat, Duration patience) {}

    /**
     * The limits of a node. If {@code mailbox} or {@code waiters} is reached, callers get {@link Answer.Overloaded}.
     *
     * @param mailbox inputs that wait for the loop
     * @param batch commands that are proposed together
     * @param inFlight slots that are proposed but not chosen (alpha). Must be the same on all nodes and never change
     * @param waiters requests that wait for an answer
     * @param ledger when to take a snapshot, and how much of the ledger to keep
     * @param observers nodes that may learn from this one. Further nodes are sent on to these
     * @param messages how many bytes messages carry
     * @param capacity how large a replicated state this node can hold, in bytes as {@link StateMeter} counts them. The
     *     smallest capacity of all voters limits the state
     */
    public record Limits(
            int mailbox,
            int batch,
            int inFlight,
            int waiters,
            Ledger ledger,
            int observers,
            MessageLimits messages,
            long capacity) {

        public static final Limits STANDARD = new Limits(
                20_000, 512, 2_048, 20_000, Ledger.STANDARD, 8, MessageLimits.STANDARD);

        /**
         * A heap must be so many times as large as the replicated state: a node that gets a snapshot holds two states,
         * and it needs memory for everything else.
         */
        public static final long HEAP_FOR_STATE = 4;

        /** Slots in flight that commands leave free, so that changes of the cluster need not wait for a lull. */
        public int spareSlots() {
            return inFlight / 1_024;
        }

        public Limits {
            if (capacity < StateMeter.LEAST || capacity > StateMeter.MOST) {
                throw new IllegalArgumentException("a node can hold a state of " + StateMeter.LEAST + " to "
                        + StateMeter.MOST + " bytes, not " + capacity);
            }
        }

        /** Limits with the standard capacity. */
        public Limits(
                int mailbox,
                int batch,
                int inFlight,
                int waiters,
                Ledger ledger,
                int observers,
                MessageLimits messages) {
            this(mailbox, batch, inFlight, waiters, ledger, observers, messages, StateMeter.STANDARD);
        }

        /** Returns a copy for a node that can hold a state of so many bytes. */
        public Limits withCapacity(long bytes) {
            return new Limits(mailbox, batch, inFlight, waiters, ledger, observers, messages, bytes);
        }

        /** Returns the standard limits, or less where a heap of so many bytes needs it. */
        public static Limits forHeap(long heap) {
            var usual = Ledger.STANDARD;
            var ledger = new Ledger(usual.slots(), Math.clamp(heap / 16, 4L << 20, usual.bytes()), usual.kept());
            var messages = new MessageLimits(
                    MessageLimits.STANDARD.message(),
                    (int) Math.clamp(heap / 64, 1L << 20, MessageLimits.STANDARD.window()));
            // A JVM tells a little less than the heap that it was given.
            long capacity = StateMeter.LEAST * Math.ceilDiv(heap / HEAP_FOR_STATE, StateMeter.LEAST);
            return new Limits(
                    STANDARD.mailbox,
                    STANDARD.batch,
                    STANDARD.inFlight,
                    STANDARD.waiters,
                    ledger,
                    STANDARD.observers,
                    messages,
                    // Not more with a larger heap: observers hold the same state, and often have little.
                    Math.clamp(capacity, StateMeter.LEAST, StateMeter.STANDARD));
        }
    }

    /**
     * When to take a snapshot, and how many older slots to keep for nodes that are a little behind.
     *
     * @param slots slots after the last snapshot that cause the next one
     * @param bytes approximate bytes of decrees in memory that cause an earlier snapshot
     * @param kept slots to keep before the snapshot. Of a ledger of {@code bytes} or more, at most an eighth of that
     */
    public record Ledger(long slots, long bytes, long kept) {

        public static final Ledger STANDARD = new Ledger(50_000, 32L << 20, 10_000);
    }
}

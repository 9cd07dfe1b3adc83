package dev.synod.node.snapshot;

import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;

/**
 * A member that gets a snapshot from this node, and then the decrees after it, while clients go on writing. If these
 * decrees had to be forgotten, it would begin again, perhaps for ever. So the president proposes only as many bytes as
 * the ledger can hold until the member is done. This class measures how fast it learns.
 */
final class LearningMember {

    private final NodeId node;
    private final Slot snapshot;
    private final long size;
    private final long begunAt;
    private long got;
    private long gotAt;
    private long lasted;
    private Slot learned = Slot.ZERO;

    /** @param size bytes of the snapshot, whose first part is sent now */
    LearningMember(NodeId node, Slot snapshot, long size, long now) {
        this.node = node;
        this.snapshot = snapshot;
        this.size = size;
        begunAt = now;
        gotAt = now;
        lasted = 1;
    }

    NodeId node() {
        return node;
    }

    /** Whether this is about that node and that snapshot. */
    boolean is(NodeId peer, Slot through) {
        return node.equals(peer) && snapshot.equals(through);
    }

    /** Notes that the member asks for the bytes from {@code offset} on. */
    void asked(long offset, long now) {
        if (offset > got) {
            got = offset;
            gotAt = now;
        }
    }

    /** Notes the last slot that the member says it knows. */
    void knows(Slot through, long now) {
        if (through.isAbove(learned)) {
            learned = through;
            got = through.isBelow(snapshot) ? got : size;
            gotAt = now;
        }
    }

    /** The member needs the decrees after this slot. */
    Slot last() {
        return learned.isAbove(snapshot) ? learned : snapshot;
    }

    /** Whether it has installed the snapshot. */
    boolean isInstalled() {
        return !learned.isBelow(snapshot);
    }

    /** The nanoseconds since it last got something. */
    long silentFor(long now) {
        return now - gotAt;
    }

    /**
     * How many bytes may be proposed in {@code time}, so that the ledger is not full before the member has learned
     * everything. With room for F bytes, S bytes to send and a link that carries r, these are r * F / (S + F) at most.
     * Half of that leaves a reserve, since r is known only roughly.
     *
     * @param room bytes for which the ledger has room
     * @param behind bytes of the decrees after {@link #last}
     * @param time nanoseconds
     * @param now as {@code NodeClock.nanos}
     */
    long share(long room, long behind, long time, long now) {
        lasted = got < size ? Math.max(time, now - begunAt) : lasted;
        double rate = (double) Math.max(got, Math.min(size, SnapshotSender.PART_BYTES)) / lasted;
        return (long) (rate * time * room / Math.max(1, size - got + behind + room) / 2);
    }
}

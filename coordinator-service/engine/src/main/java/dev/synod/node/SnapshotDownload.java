package dev.synod.node;

import dev.synod.node.PeerMessage.AskPart;
import dev.synod.node.PeerMessage.Part;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.Arrays;
import java.util.Optional;

/** A snapshot that a peer sends in parts, in order. */
final class SnapshotDownload {

    /** The largest snapshot in bytes. It must fit in one array. */
    private static final long LARGEST = Integer.MAX_VALUE - 64L;

    /** The longest wait for a part is so many times the shortest. */
    private static final int MOST_PATIENCE = 8;

    private final NodeId from;
    private final Slot through;
    private final long leastPatience;
    private final long size;
    private byte[] bytes;
    private int received;
    private long lastAt;
    private long askedAt;
    private long patience;

    private SnapshotDownload(NodeId from, Part first, long leastPatience, long now) {
        this.leastPatience = leastPatience;
        patience = leastPatience;
        this.from = from;
        through = first.through();
        size = first.size();
        bytes = new byte[0];
        lastAt = now;
        askedAt = now;
    }

    /**
     * Starts a download. The first part must still be passed to {@link #take}. Empty if {@code first} is not the first
     * part, or claims a size that no snapshot has: a wrong part from a peer must not end this node.
     *
     * @param leastPatience nanoseconds without a part, after which the next one may be asked for again
     */
    static Optional<SnapshotDownload> begin(NodeId from, Part first, long leastPatience, long now) {
        return first.offset() == 0 && first.size() <= LARGEST
                ? Optional.of(new SnapshotDownload(from, first, leastPatience, now))
                : Optional.empty();
    }

    NodeId from() {
        return from;
    }

    Slot through() {
        return through;
    }

    /** Whether the sender now offers a newer snapshot. It keeps only one, so the rest of this one will never come. */
    boolean isReplacedBy(NodeId peer, Part part) {
        return peer.equals(from) && part.offset() == 0 && part.through().isAbove(through);
    }

    /** Adds a part if it is the next one. Returns whether it was. */
    boolean take(Part part, long now) {
        boolean isOfThis = part.through().equals(through) && part.size() == size;
        if (isOfThis) {
            if (part.offset() > 0 && part.offset() < received) {
                // This node has asked for it twice, so the link is slow. The next part waits behind this copy.
                setPatience(2 * (now - lastAt));
                askedAt = now;
            }
            lastAt = now; // also a copy shows that the link works
        }
        boolean next = isOfThis && part.offset() == received && part.bytes().length <= size - received;
        if (next) {
            // The array grows as parts arrive. So a wrong size from a peer cannot use up the memory.
            int needed = received + part.bytes().length;
            if (bytes.length < needed) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(size, Math.max(2L * bytes.length, needed)));
            }
            System.arraycopy(part.bytes(), 0, bytes, received, part.bytes().length);
            received += part.bytes().length;
            setPatience(2 * (now - askedAt));
            askedAt = now;
        }
        return next;
    }

    boolean isWhole() {
        return received == size;
    }

    AskPart ask() {
        return new AskPart(through, received);
    }

    /**
     * Whether to ask for the next part again. It waits longer each time, and as long as the link needs for a part: a
     * slow link would be busy with nothing but copies. Copies of the first part do not delay this: a peer that gets no
     * request sends it again and again.
     */
    boolean mustRepeat(long now) {
        boolean isDue = now - askedAt > patience;
        if (isDue) {
            askedAt = now;
            setPatience(2 * patience);
        }
        return isDue;
    }

    private void setPatience(long nanos) {
        patience = Math.clamp(nanos, leastPatience, MOST_PATIENCE * leastPatience);
    }

    /** Returns the nanoseconds since the last part. */
    long silentFor(long now) {
        return now - lastAt;
    }

    /** Returns the snapshot. Call this only if it {@link #isWhole}. */
    Snapshot snapshot() {
        return new Snapshot(through, bytes.length == received ? bytes : Arrays.copyOf(bytes, received));
    }
}

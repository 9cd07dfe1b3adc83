package dev.synod.node.snapshot;

import dev.synod.node.port.PeerMessage.AskPart;
import dev.synod.node.port.PeerMessage.Part;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A snapshot that a peer sends in parts, in order. While they come quickly, several are on their way. */
final class SnapshotDownload {

    /** The largest snapshot in bytes. It must fit in one array. */
    private static final long LARGEST = Integer.MAX_VALUE - 64L;

    /** The longest wait for a part is so many times the shortest. */
    private static final int MOST_PATIENCE = 8;

    private final NodeId from;
    private final Slot through;
    private final long leastPatience;
    private final long size;

    /** When the parts on their way were asked for, oldest first. */
    private final ArrayDeque<Long> asked = new ArrayDeque<>();

    private int window = 1;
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

    /**
     * Whether to begin again with the snapshot that this part offers. The sender keeps only one, so after a newer one
     * the rest of this one will never come. A preferred peer's is taken only if that loses little time.
     */
    boolean isReplacedBy(NodeId peer, Part part, boolean isPreferred) {
        boolean isCheap = received < size / 2 && patience == leastPatience;
        return part.offset() == 0 && (peer.equals(from) ? part.through().isAbove(through) : isPreferred && isCheap);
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
            adjustWindow(part, now);
            setPatience(2 * (now - askedAt));
            askedAt = now;
        }
        return next;
    }

    /** On a slow link, more parts would only delay the other messages. */
    private void adjustWindow(Part part, long now) {
        if (asked.isEmpty() || part.bytes().length != SnapshotSender.PART_BYTES) {
            closeWindow();
        } else {
            boolean isQuick = now - asked.remove() < leastPatience / 4;
            window = Math.clamp(window + (isQuick ? 1L : -1L), 1, SnapshotSender.PARTS_IN_A_TURN);
        }
    }

    private void closeWindow() {
        asked.clear();
        window = 1;
    }

    boolean isWhole() {
        return received == size;
    }

    /** Returns the requests to send now. */
    List<AskPart> ask(long now) {
        var requests = new ArrayList<AskPart>();
        long offset = received + (long) asked.size() * SnapshotSender.PART_BYTES;
        for (; asked.size() < window && offset <= lastOffset(); offset += SnapshotSender.PART_BYTES) {
            asked.add(now);
            requests.add(new AskPart(through, offset));
        }
        return requests;
    }

    /** A short last part is asked for alone: the transport lets small messages overtake large ones. */
    private long lastOffset() {
        return size - (asked.isEmpty() ? 1 : SnapshotSender.PART_BYTES);
    }

    /**
     * Whether to ask for the next part again. It waits longer each time, and as long as the link needs for a part: a
     * slow link would be busy with nothing but copies. Copies of the first part do not delay this: a peer that gets no
     * request sends it again and again.
     */
    boolean mustRepeat(long now) {
        boolean isDue = now - askedAt > patience;
        if (isDue) {
            closeWindow();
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

package dev.synod.server.transport;

import io.netty.buffer.ByteBuf;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of frames that have arrived only in part. Only the event loop uses it.
 *
 * <p>If there is no room, frames that are larger than the new one or slow give way. So a peer cannot keep the room from
 * others with a frame that it never finishes. If the oldest always gave way, many frames at once could all be lost.
 */
final class FrameBudget {

    /** Frames of at most so many bytes always find room: the number of streams limits them. */
    static final int SMALL = 8 << 10;

    /** A frame is slow after so many times {@link TransportContext#SIGN_OF_LIFE}. */
    static final int SLOW = 3;

    private final long most;
    private final Runnable lost;
    private final Set<Frame> large = new LinkedHashSet<>();
    private long taken;

    /**
     * @param most bytes of all large frames; one frame alone may have more
     * @param lost is called for each frame that finds no room or gives way
     */
    FrameBudget(long most, Runnable lost) {
        this.most = most;
        this.lost = lost;
    }

    /** Begins a frame of {@code size} bytes. If there is no room for it, it only counts them. */
    Frame begin(int size) {
        var frame = new Frame(size);
        if (size <= SMALL) {
            frame.bytes = new byte[size];
        } else if (makeRoom(size)) {
            frame.bytes = new byte[size];
            large.add(frame);
            taken += size;
        } else {
            lost.run();
        }
        return frame;
    }

    private boolean makeRoom(int size) {
        while (taken > 0 && taken + size > most) {
            var weaker = large.stream().filter(other -> other.size > size || other.intervals >= SLOW).findFirst();
            if (weaker.isEmpty()) {
                return false;
            }
            var _ = weaker.get().end();
            lost.run();
        }
        return true;
    }

    /** The bytes of all large frames that are arriving. */
    long taken() {
        return taken;
    }

    /** A frame that is arriving. */
    final class Frame {

        private final int size;
        private int arrived;
        private int intervals;

        /** Null if the frame has no room. */
        private byte @Nullable [] bytes;

        private Frame(int size) {
            this.size = size;
        }

        /** Takes what belongs to this frame, and returns whether that was all. */
        boolean read(ByteBuf in) {
            int part = Math.min(size - arrived, in.readableBytes());
            if (bytes == null) {
                in.skipBytes(part);
            } else {
                in.readBytes(bytes, arrived, part);
            }
            arrived += part;
            return arrived == size;
        }

        /** Counts one {@link TransportContext#SIGN_OF_LIFE}, and returns how many there were. */
        int age() {
            return ++intervals;
        }

        /** Gives the room back, and returns the bytes; empty if there was no room for them. */
        Optional<byte[]> end() {
            if (size > SMALL && large.remove(this)) {
                taken -= size;
            }
            var kept = Optional.ofNullable(bytes);
            bytes = null;
            return kept;
        }
    }
}

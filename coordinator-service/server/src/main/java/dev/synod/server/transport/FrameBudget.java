package dev.synod.server.transport;

/** Limits the memory of frames that have arrived only in part. Only the event loop uses it. */
final class FrameBudget {

    /** Frames of at most so many bytes always find room: the number of streams limits them. */
    static final int SMALL = 8 << 10;

    private final long most = Math.min(Runtime.getRuntime().maxMemory() / 16, 32 << 20);
    private long taken;

    /** Returns whether there is room for a frame. One frame alone always has room. */
    boolean take(int bytes) {
        boolean hasRoom = bytes <= SMALL || taken == 0 || taken + bytes <= most;
        if (hasRoom && bytes > SMALL) {
            taken += bytes;
        }
        return hasRoom;
    }

    void release(int bytes) {
        if (bytes > SMALL) {
            taken -= bytes;
        }
    }
}

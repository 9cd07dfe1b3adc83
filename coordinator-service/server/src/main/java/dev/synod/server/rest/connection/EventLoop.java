package dev.synod.server.rest.connection;

import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A thread that waits for many sockets. Its work must neither block nor throw: it may also serve the peers. */
public interface EventLoop {

    /** Runs the work soon; false if the loop has ended. Any thread may call this. */
    boolean soon(Runnable work);

    /** Whether the thread may be waiting for a disk that hangs. Any thread may call this. */
    boolean mayBeBlocked();

    /** Runs the work after a delay, and not before the loop has looked at all sockets again. */
    void after(Duration delay, Runnable work);

    /** The clock of {@link #after}, as {@link System#nanoTime}. */
    default long nanos() {
        return System.nanoTime();
    }

    /** Adds a socket, which is paused at first; empty if it is closed. Call this in the loop's thread. */
    Optional<Registration> register(SelectableChannel socket, Reader reader);

    /** Gets the news of a socket, in the loop's thread. */
    interface Reader {

        /** Bytes or the end of the stream have arrived. Called again and again until they are read. */
        void readable();

        /** The loop no longer has the socket: it is closed, or the loop has ended. */
        void ended();
    }

    /**
     * A socket in the loop. Only the loop's thread may use it, and others may close the socket only when it is paused.
     *
     * @param listen waits for bytes from now on; false if the socket is closed
     * @param cancel removes the socket from the loop, and leaves it open
     */
    record Registration(BooleanSupplier listen, Runnable pause, Runnable cancel) {}
}

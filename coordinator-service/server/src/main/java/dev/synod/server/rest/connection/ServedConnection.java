package dev.synod.server.rest.connection;

import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.ClientPlaces;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a request that has a place among others, and gives it up while it waits for a change.
 *
 * <p>Nothing reads a connection while its request is served, and servlets have no API for that. So the request's thread
 * reads the socket without blocking. An error means that the client has gone, and an end of stream that it has gone or
 * sends nothing more. Other bytes are the next request, and stay in the buffer. If they fill it, an end of stream
 * after them is noticed only later.
 */
final class ServedConnection implements ClientConnection {

    /** How long a small body may take. */
    private static final Duration BODY_TIME = Duration.ofSeconds(5);

    /** How many bytes a client must send in each further second. */
    private static final int BODY_BYTES_PER_SECOND = 32 << 10;

    /** After this time, a client that still keeps a thread waiting is slow. */
    private static final Duration USUAL_TIME = Duration.ofSeconds(1);

    /** The pause between two requests that arrive together. */
    private static final Duration TURN = Duration.ofNanos(100_000);

    /** One for the process, as the JDK's scheduler is. */
    private static final Semaphore PAUSING = new Semaphore(1, true);

    private final Supplier<@Nullable SocketWrapperBase<?>> current;
    private @Nullable ClientPlaces places;
    private Runnable whenItLeaves = () -> {};
    private boolean isWaiting;
    private boolean hasWaited;
    private volatile Optional<Thread> thread = Optional.empty();
    private volatile long began;
    private volatile long bodyEnds;
    private volatile boolean disconnected;

    /** @param current returns the socket, or null if the connection is closed */
    ServedConnection(Supplier<@Nullable SocketWrapperBase<?>> current) {
        this.current = current;
    }

    /**
     * Takes a place for the next request of this connection; false if there is none.
     *
     * @param bytes how long the body is that may not have arrived yet
     */
    boolean enter(ClientPlaces next, int most, long bytes) {
        leave();
        hasWaited = false;
        disconnected = false;
        began = System.nanoTime();
        bodyEnds = began + BODY_TIME.plusSeconds(bytes / BODY_BYTES_PER_SECOND).toNanos();
        if (!next.enter(this, most)) {
            return false;
        }
        places = next;
        return true;
    }

    /**
     * Called between two requests of a connection. Nothing interrupts a virtual thread that always has something to
     * read. So a few clients that send many requests at once would have all processors for themselves.
     *
     * <p>{@link Thread#yield} is not enough: the threads that yield then take turns, and new ones still wait. The
     * same happens if several pause at once, for the reason that {@link FairExecutor} gives.
     */
    static void letOthersRun() {
        PAUSING.acquireUninterruptibly();
        try {
            LockSupport.parkNanos(TURN.toNanos());
        } finally {
            PAUSING.release();
        }
    }

    /** Sets the thread that {@link #disconnect} interrupts; none while an event loop serves the request. */
    void servedBy(Optional<Thread> serving) {
        thread = serving;
    }

    @Override
    public boolean mayWait() {
        return thread.isPresent();
    }

    /** When the request took its place, by {@link System#nanoTime}. */
    long began() {
        return began;
    }

    /**
     * Whether the current request's time shows how fast this instance is. It does not if the request has waited for a
     * change, or for its client until that was disconnected.
     */
    boolean hasServiceTime() {
        return !hasWaited && !disconnected;
    }

    /** Runs this once, when the current request gives its place back for good. */
    void whenItLeaves(Runnable work) {
        whenItLeaves = work;
    }

    void leave() {
        if (places != null) {
            whenItLeaves.run();
            whenItLeaves = () -> {};
            places.leave(this);
            places = null;
            isWaiting = false;
        }
    }

    @Override
    public void startWaiting() {
        if (places != null && !isWaiting) {
            isWaiting = true;
            hasWaited = true;
            places.leave(this);
        }
    }

    @Override
    public void endWaiting() {
        if (places != null && isWaiting) {
            isWaiting = false;
            places.enter(this, Integer.MAX_VALUE);
        }
    }

    @Override
    public boolean isGone() {
        SocketWrapperBase<?> socket = current.get();
        if (socket == null) {
            return true;
        }
        try {
            if (socket.isReadyForRead() && socket instanceof NioSocketWrapper nio && !ClientSockets.readAhead(nio)) {
                return !mayRead(socket);
            }
            return socket.isClosed();
        } catch (EOFException end) {
            return !mayRead(socket);
        } catch (IOException gone) {
            return true;
        }
    }

    /**
     * Returns whether a client that has ended its stream may still read the answer. Only writing can tell: a closed
     * connection answers the first byte with a reset, and the next byte fails. Urgent bytes are no part of the stream,
     * so a client that reads does not see them. TLS has none, so there the client counts as gone.
     */
    private static boolean mayRead(SocketWrapperBase<?> wrapper) {
        if (!(wrapper instanceof NioSocketWrapper socket) || socket.getSocket() instanceof SecureNioChannel) {
            return false;
        }
        try {
            socket.getSocket().getIOChannel().socket().sendUrgentData(0);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Also ends the interrupt of {@link #disconnect}, which would close the connection before the answer. */
    @Override
    public boolean isDisconnected() {
        if (!disconnected) {
            return false;
        }
        synchronized (this) { // so disconnect has ended
            return Thread.interrupted() || disconnected;
        }
    }

    @Override
    public boolean isNew() {
        return System.nanoTime() - began <= USUAL_TIME.toNanos();
    }

    @Override
    public boolean isAwaited() {
        return !isNew()
                && (isAwaited(SelectionKey.OP_READ) || isAwaited(SelectionKey.OP_WRITE));
    }

    /** Tomcat registers interest only while a thread waits for the client. */
    private boolean isAwaited(int operation) {
        return current.get() instanceof NioSocketWrapper socket && socket.interestOpsHas(operation);
    }

    @Override
    public boolean isLate() {
        return isAwaited(SelectionKey.OP_READ) && System.nanoTime() - bodyEnds > 0;
    }

    /** The thread that waits for the client sees the end of the stream, and can still answer if it was reading. */
    @Override
    public synchronized void disconnect() {
        if (isNew()) {
            return; // the slow request has ended meanwhile, and this is the next one
        }
        disconnected = true;
        @Nullable SocketChannel channel =
                current.get() instanceof NioSocketWrapper socket ? socket.getSocket().getIOChannel() : null;
        if (channel != null) {
            try {
                channel.shutdownInput();
                if (isAwaited(SelectionKey.OP_WRITE)) {
                    channel.shutdownOutput();
                }
            } catch (IOException closed) {
                // That is what was wanted.
            }
        }
        thread.ifPresent(Thread::interrupt); // not every kernel wakes it by itself
    }
}

package dev.synod.server.transport;

import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.nio.NioIoOps;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** An event loop of Netty: that of the {@link TcpTransport}, or one for a node without peers. */
public final class NettyEventLoop implements AutoCloseable {

    /**
     * How long tasks may run before the loop reads its sockets again; Netty checks that after each 64 tasks. Its own
     * limit is a second, so the tasks of many clients could hide the president's heartbeats.
     */
    private static final long TASKS_MILLIS = 25;

    private final IoEventLoop loop;
    private final Runnable end;

    /** Uses a loop that somebody else ends. */
    NettyEventLoop(IoEventLoop loop) {
        this.loop = loop;
        end = () -> {};
    }

    /** Creates a loop. Its thread starts with the first work. */
    public NettyEventLoop() {
        loop = create(new DefaultThreadFactory("synod-requests", true));
        end = () -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }

    static IoEventLoop create(ThreadFactory thread) {
        return new SingleThreadIoEventLoop(
                null,
                thread,
                NioIoHandler.newFactory(),
                Integer.MAX_VALUE,
                RejectedExecutionHandlers.reject(),
                TASKS_MILLIS);
    }

    /** Returns false if the loop has ended. */
    public boolean soon(Runnable work) {
        try {
            loop.execute(work);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    /** Runs the work after a delay, and not before the loop has looked at all sockets again. */
    public void after(Duration delay, Runnable work) {
        try {
            var _ = loop.schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ended) {
            // It has told all readers.
        }
    }

    /**
     * Adds a socket; empty if it is closed. Call this in the loop's thread.
     *
     * @param ended runs if the loop drops the socket, because one of the two has ended
     */
    public Optional<Registration> register(SelectableChannel socket, Runnable readable, Runnable ended) {
        return Optional.ofNullable(loop.register(new Handle(socket, readable, ended)).getNow()).map(Registration::new);
    }

    @Override
    public void close() {
        end.run();
    }

    private record Handle(SelectableChannel selectableChannel, Runnable readable, Runnable ended)
            implements NioIoHandle {

        @Override
        public void handle(IoRegistration registration, IoEvent event) {
            readable.run();
        }

        @Override
        public void close() {
            ended.run();
        }
    }

    /** A socket in the loop. It is paused at first. */
    public static final class Registration {

        private final IoRegistration registration;

        private Registration(IoRegistration registration) {
            this.registration = registration;
        }

        /** Returns false if the socket is closed. */
        public boolean listen() {
            return select(NioIoOps.READ);
        }

        public void pause() {
            select(NioIoOps.NONE);
        }

        private boolean select(NioIoOps events) {
            try {
                return registration.submit(events) >= 0;
            } catch (CancelledKeyException closed) {
                return false;
            }
        }

        public void cancel() {
            registration.cancel();
        }
    }
}

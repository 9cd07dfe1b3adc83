package dev.synod.server.transport;

import dev.synod.server.io.EventLoop;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.nio.NioIoOps;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** An event loop of Netty: that of the {@link TcpTransport}, or one for a node without peers. */
public final class NettyEventLoop implements EventLoop, AutoCloseable {

    private final IoEventLoop loop;
    private final Runnable end;

    /** Uses a loop that somebody else ends. */
    NettyEventLoop(IoEventLoop loop) {
        this.loop = loop;
        end = () -> {};
    }

    /** Creates a loop. Its thread starts with the first work. */
    public NettyEventLoop() {
        var threads = new DefaultThreadFactory("synod-requests", true);
        loop = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory()).next();
        end = () -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }

    @Override
    public boolean soon(Runnable work) {
        try {
            loop.execute(work);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    @Override
    public void after(Duration delay, Runnable work) {
        try {
            var _ = loop.schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ended) {
            // It has told all readers.
        }
    }

    @Override
    public Optional<Registration> register(SelectableChannel socket, Reader reader) {
        return Optional.ofNullable(loop.register(new Handle(socket, reader)).getNow()).map(Registered::new);
    }

    @Override
    public void close() {
        end.run();
    }

    private record Handle(SelectableChannel selectableChannel, Reader reader) implements NioIoHandle {

        @Override
        public void handle(IoRegistration registration, IoEvent event) {
            reader.readable();
        }

        @Override
        public void close() {
            reader.ended();
        }
    }

    private record Registered(IoRegistration registration) implements Registration {

        @Override
        public boolean listen() {
            return select(NioIoOps.READ);
        }

        @Override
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

        @Override
        public void cancel() {
            registration.cancel();
        }
    }
}

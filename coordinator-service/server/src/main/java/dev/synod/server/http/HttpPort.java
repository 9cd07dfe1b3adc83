package dev.synod.server.http;

import dev.synod.server.rest.http.RequestHandler;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.boot.web.server.GracefulShutdownCallback;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.WebServerException;
import tools.jackson.databind.json.JsonMapper;

/** A port for clients, with one event loop for all its connections. That is never the node's thread. */
final class HttpPort implements WebServer {

    /** How many new connections the kernel keeps until the loop takes them. */
    private static final int BACKLOG = 1_024;

    /** How long tasks may run before the loop reads its sockets again. Netty's own limit is a second. */
    private static final long TASKS_MILLIS = 5;

    /** One arena with chunks of 2 MiB. Netty's default takes several times as much. */
    private static final ByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 1, 1, 8192, 8, 256, 64, false);

    /**
     * How a port treats its requests.
     *
     * @param headerBytes the most for a request's first line, and again for its headers
     */
    record Rules(
            RequestHandler handler, Admission admission, HttpSettings settings, int headerBytes, JsonMapper mapper) {}

    private record Open(EventLoop loop, Channel listener, OpenConnections connections) {}

    private final InetSocketAddress address;
    private final Optional<ClientTls> tls;
    private final Shutdown shutdown;
    private final Supplier<Rules> rules;
    private volatile Optional<Open> open = Optional.empty();

    HttpPort(InetSocketAddress address, Optional<ClientTls> tls, Shutdown shutdown, Supplier<Rules> rules) {
        this.address = address;
        this.tls = tls;
        this.shutdown = shutdown;
        this.rules = rules;
    }

    @Override
    public void start() {
        var loop = new SingleThreadIoEventLoop(
                null,
                new DefaultThreadFactory("synod-http", false),
                NioIoHandler.newFactory(),
                Integer.MAX_VALUE,
                RejectedExecutionHandlers.reject(),
                TASKS_MILLIS);
        var connections = new OpenConnections(loop, rules.get(), tls);
        var bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOCATOR, BUFFERS)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        connections.add(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            end(loop);
            var failure = new WebServerException("cannot listen on " + address, bound.cause());
            PortInUseException.throwIfPortBindingException(failure, address::getPort);
            throw failure;
        }
        open = Optional.of(new Open(loop, bound.channel(), connections));
    }

    @Override
    public int getPort() {
        return open.map(port -> (InetSocketAddress) port.listener().localAddress())
                .map(InetSocketAddress::getPort)
                .orElse(-1);
    }

    @Override
    public void shutDownGracefully(GracefulShutdownCallback callback) {
        open.filter(_ -> shutdown == Shutdown.GRACEFUL).ifPresentOrElse(
                port -> port.listener().close().addListener(_ ->
                        port.connections().drain(() -> callback.shutdownComplete(GracefulShutdownResult.IDLE))),
                () -> callback.shutdownComplete(GracefulShutdownResult.IMMEDIATE));
    }

    @Override
    public void stop() {
        open.map(Open::loop).ifPresent(HttpPort::end);
        open = Optional.empty();
    }

    /** Closes all its channels too. */
    private static void end(EventLoop loop) {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}

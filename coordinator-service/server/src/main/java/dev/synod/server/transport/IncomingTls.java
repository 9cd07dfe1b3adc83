package dev.synod.server.transport;

import dev.synod.server.tls.Handshakes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;

/**
 * The TLS of a connection that somebody else opened. Until the handshake is over, that may be anybody. So its steps run
 * beside the event loop, and the loop never waits for one.
 */
final class IncomingTls extends SslHandler {

    /** A node sends about 2 KiB and its certificates. Then it waits for the answer to its greeting. */
    private static final int LONGEST_HANDSHAKE = 16 << 10;

    private final Consumer<String> refused;
    private long received;

    /** @param refused receives the reason if the caller sends too much */
    IncomingTls(SSLEngine engine, Channel channel, Handshakes handshakes, Consumer<String> refused) {
        super(engine, step -> handshakes.add(
                Handshakes.Stage.of(engine), ifOpen(channel, step), () -> drop(channel), PeerServer.MOST_STRANGERS));
        this.refused = refused;
    }

    private static Runnable ifOpen(Channel channel, Runnable step) {
        return () -> {
            if (channel.isOpen()) {
                step.run();
            }
        };
    }

    private static void drop(Channel channel) {
        if (channel.isOpen()) {
            var _ = channel.close();
        }
    }

    /** Netty would keep all that arrives while a step waits for its thread. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (!handshakeFuture().isDone() && message instanceof ByteBuf bytes) {
            received += bytes.readableBytes();
            if (received > LONGEST_HANDSHAKE) {
                bytes.release();
                refused.accept("its TLS handshake has more than " + (LONGEST_HANDSHAKE >> 10)
                        + " KiB. If it is a node, give it a shorter chain of certificates");
                drop(context.channel());
                return;
            }
        }
        super.channelRead(context, message);
    }

    /** Netty would also close the engine, whose lock a running step holds. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
        if (handshakeFuture().isDone()) {
            super.close(context, promise);
        } else {
            var _ = context.close(promise);
        }
    }

    /** As {@link #close}, and forgets what it has not decrypted. Netty would pass that on when it removes a handler. */
    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        if (handshakeFuture().isDone()) {
            super.channelInactive(context);
        } else {
            internalBuffer().skipBytes(actualReadableBytes());
            context.fireChannelInactive();
        }
    }
}

package dev.synod.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The TLS of a connection that somebody else opened. Until the handshake is over, that may be anybody. So its steps run
 * beside the event loop, and the loop never waits for one.
 */
public final class IncomingTls extends SslHandler {

    /** After so many bytes, a peer may update its keys again. The JDK does that after 128 GiB. */
    public static final long BYTES_PER_LIMIT = 16L << 20;

    private final StrangerMemory<Channel> memory;
    private KeyDerivations derivations = new KeyDerivations(() -> {}); // until the handler is added
    private long bytesOfLimit;

    /**
     * What the handshakes of one port share.
     *
     * @param mostWaiting how many of their steps may wait for a thread
     */
    public record Limits(Handshakes handshakes, int mostWaiting, StrangerMemory<Channel> memory) {}

    public IncomingTls(SSLEngine engine, Channel channel, Limits limits) {
        super(engine, step -> limits.handshakes()
                .add(Handshakes.Stage.of(engine), ifOpen(channel, step), () -> drop(channel), limits.mostWaiting()));
        memory = limits.memory();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        countAgain(context);
        super.handlerAdded(context);
        var _ = handshakeFuture().addListener(_ -> {
            memory.remove(context.channel());
            countAgain(context);
        });
    }

    /** Closes at once when the count is exceeded, or Netty would first send the answers to the updates. */
    private void countAgain(ChannelHandlerContext context) {
        derivations = new KeyDerivations(() -> {
            var _ = context.close();
        });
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

    /** Counts all that arrives, since Netty keeps it while a step waits for its thread. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (!handshakeFuture().isDone() && message instanceof ByteBuf bytes) {
            memory.add(context.channel(), bytes.readableBytes()).forEach(IncomingTls::drop);
        }
        super.channelRead(context, message);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> decoded) throws SSLException {
        if (bytesOfLimit >= BYTES_PER_LIMIT) {
            countAgain(context);
            bytesOfLimit = 0;
        }
        int before = bytes.readableBytes();
        bytesOfLimit += derivations.limit(() -> {
            super.decode(context, bytes, decoded);
            return before - bytes.readableBytes();
        });
    }

    /** A step can fail after its client has left. No handler is there any more, so Netty would log a trace. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
        if (!context.isRemoved()) {
            super.exceptionCaught(context, cause);
        }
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

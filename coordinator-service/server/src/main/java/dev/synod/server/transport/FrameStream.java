package dev.synod.server.transport;

import com.google.protobuf.MessageLite;
import dev.synod.server.transport.v1.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection between two nodes. It sends and receives frames: a length of four bytes, then a protobuf
 * message. Everything runs on the event loop.
 *
 * <p>Each end sends an empty frame if it has nothing else to say. So the other end soon notices a network that drops
 * everything.
 */
abstract class FrameStream extends ByteToMessageDecoder implements MessageSender.Way {

    static final String SILENT = "no sign of life for " + TransportContext.SILENCE.toSeconds() + " s";

    /** What a caller sends before its first frame: "SYND". */
    static final int PREFACE = 0x53594E44;

    /** One pool that grows by 2 MiB, since one thread uses it. */
    private static final ByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 1, 1, 8192, 8, 256, 64, false);

    /** A heartbeat cannot pass what is in the socket's buffer, so the system must not let that grow. */
    private static final int SOCKET_BUFFER = 512 << 10;

    /** How long one frame may take. */
    private static final long INTERVALS_FOR_A_FRAME = 120;

    private static final long SILENT_INTERVALS = TransportContext.SILENCE.dividedBy(TransportContext.SIGN_OF_LIFE);

    private final ScheduledFuture<?> timer;
    private @Nullable Channel channel;
    private boolean isAccepted;
    private boolean isOver;
    private boolean hasSpoken;

    /** Counted, not measured: if this process was paused, that says nothing about the peer. */
    private int silentIntervals;

    private FrameBudget.@Nullable Frame arriving;

    FrameStream(EventLoop loop) {
        long every = TransportContext.SIGN_OF_LIFE.toNanos();
        timer = loop.scheduleWithFixedDelay(this::checkLife, every, every, TimeUnit.NANOSECONDS);
    }

    /** Handles a frame. Signs of life do not come here. */
    abstract void received(byte[] frame);

    /** The room for this peer's frames. */
    abstract FrameBudget budget();

    /** The peer reads again. */
    abstract void writable();

    /** Ends the stream, which is still open. */
    abstract void end(Wire.Farewell farewell);

    /** Ends the stream, since its bytes are not frames that this end can read. */
    void unreadable(String reason) {
        end(farewell(reason));
    }

    /** Ends the stream, since nothing arrives. */
    void silent() {
        end(farewell(SILENT));
    }

    static Wire.Farewell farewell(String reason) {
        return Wire.Farewell.newBuilder().setReason(reason).build();
    }

    /** A farewell that an operator must read, since another attempt will not help. */
    static Wire.Farewell refusal(String reason) {
        return Wire.Farewell.newBuilder().setReason(reason).setRefused(true).build();
    }

    /** Begins to use a connection. */
    final void attach(Channel connected, Optional<SSLEngine> tls) {
        channel = connected;
        connected.config().setAllocator(BUFFERS).setOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER);
        tls.ifPresent(engine -> connected.pipeline().addLast(new SslHandler(engine)));
        connected.pipeline().addLast(this);
    }

    final Channel channel() {
        return Objects.requireNonNull(channel, "not connected");
    }

    /** The session of TLS; empty without TLS. */
    final Optional<SSLSession> session() {
        return Optional.ofNullable(channel().pipeline().get(SslHandler.class)).map(tls -> tls.engine().getSession());
    }

    /** Notes that the greeting was accepted. */
    final void accept() {
        isAccepted = true;
        silentIntervals = 0;
    }

    final boolean isAccepted() {
        return isAccepted;
    }

    final boolean isOpen() {
        return !isOver;
    }

    @Override
    public final boolean isReady() {
        return isAccepted && !isOver && channel().isWritable();
    }

    final void write(MessageLite message) {
        int size = message.getSerializedSize();
        try {
            var frame = BUFFERS.directBuffer(Integer.BYTES + size).writeInt(size);
            message.writeTo(new ByteBufOutputStream(frame));
            hasSpoken = true;
            var _ = channel().writeAndFlush(frame, channel().voidPromise());
        } catch (IOException | OutOfMemoryError noBuffer) {
            // Many peers that read nothing can use up the buffers. That must not end the turn in which this runs.
            var _ = channel().close();
        }
    }

    /** Ignores all that arrives from now on. */
    final void stopReading() {
        isOver = true;
        timer.cancel(false);
        var _ = endFrame();
    }

    /** Closes the connection, and tells nobody. */
    final void disconnect() {
        stopReading();
        if (channel != null) {
            var _ = channel.close();
        }
    }

    /** Runs once per {@link TransportContext#SIGN_OF_LIFE} while the stream is open. */
    private void checkLife() {
        silentIntervals++;
        if (silentIntervals > SILENT_INTERVALS) {
            silent();
        } else if (arriving != null && arriving.age() > INTERVALS_FOR_A_FRAME) {
            end(farewell("a frame takes too long"));
        } else if (!hasSpoken && isReady()) {
            write(Wire.Welcome.getDefaultInstance());
        }
        hasSpoken = false;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
        if (isAccepted) {
            silentIntervals = 0; // also for a part of a frame: the link may be slow
        }
        while (!isOver && in.isReadable(arriving == null ? Integer.BYTES : 1)) {
            if (arriving == null) {
                beginFrame(in.readUnsignedInt());
            }
            if (arriving != null && arriving.read(in)) {
                endFrame().ifPresent(this::received); // else its messages are lost, and their sender repeats them
            }
        }
        if (isOver) {
            in.skipBytes(in.readableBytes());
        }
    }

    private void beginFrame(long size) {
        if (size > (isAccepted ? TransportContext.LARGEST_PARCEL : FrameBudget.SMALL)) {
            unreadable("a frame of " + size + " bytes is too large");
        } else if (size > 0 || !isAccepted) {
            arriving = budget().begin((int) size);
        }
    }

    private Optional<byte[]> endFrame() {
        var frame = arriving;
        arriving = null;
        return frame == null ? Optional.empty() : frame.end();
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext context) {
        if (isReady()) {
            writable();
        }
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        if (!isOver) {
            end(farewell("the connection was closed"));
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!isOver && cause.getCause() instanceof NotSslRecordException) {
            unreadable("it sent bytes that are not TLS");
        } else if (!isOver) {
            end(farewell(String.valueOf(cause.getMessage())));
        }
        disconnect();
    }
}

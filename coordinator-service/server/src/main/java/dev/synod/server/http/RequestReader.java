package dev.synod.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.net.http.HttpRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes the bytes of a connection to Netty's decoder, but only while the connection wants a request. A client may send
 * thousands before it reads an answer, and each would take far more memory than its bytes.
 *
 * <p>It reads on while a request is served, until it holds {@link #BUFFER} bytes. So it notices when the client leaves.
 */
final class RequestReader extends ChannelInboundHandlerAdapter {

    /** The most that a connection reads at once, unless a large body comes. {@link HeapLimits} depends on it. */
    static final int BUFFER = 2 << 10;

    private static final int LARGE_BUFFER = 64 << 10;
    private static final int MOST_HEADERS = 100;

    /** About how much heap the decoder takes for a header, besides its text. */
    private static final int HEAP_PER_HEADER = 160;

    /** A line is in the buffer, in the decoder's copy, which grows by doubling, and in a string. */
    private static final int HEAP_PER_BYTE = 4;

    private static final String DECODER = "decoder";

    private final SocketChannel channel;
    private final ServedConnection connection;
    private final int headerBytes;
    private ByteBuf held = Unpooled.EMPTY_BUFFER;
    private @Nullable ChannelHandlerContext context;
    private boolean isPaused;
    private boolean hasDecoded;
    private boolean hasEnded;
    private boolean hasLargeDecoder;
    private long expected;
    private long droppable = -1;

    /** Both count from the end of the last request. */
    private int bytes;

    private int headers;

    RequestReader(SocketChannel channel, ServedConnection connection, int headerBytes) {
        this.channel = channel;
        this.connection = connection;
        this.headerBytes = headerBytes;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        added.pipeline().addAfter(added.name(), DECODER, decoder());
        channel.config().setRecvByteBufAllocator(new BufferSizes());
    }

    private HttpRequestDecoder decoder() {
        var usual = DefaultHttpHeadersFactory.headersFactory();
        var counted = usual.withNameValidator(name -> {
            if (++headers > MOST_HEADERS) {
                throw new TooLongHttpHeaderException();
            }
            usual.getNameValidator().validateName(name);
        });
        var decoder = new HttpRequestDecoder(new HttpDecoderConfig()
                .setMaxInitialLineLength(headerBytes)
                .setMaxHeaderSize(headerBytes)
                .setMaxChunkSize(LARGE_BUFFER)
                .setHeadersFactory(counted)
                .setTrailersFactory(counted));
        decoder.setSingleDecode(true);
        return decoder;
    }

    private final class BufferSizes extends DefaultMaxMessagesRecvByteBufAllocator {

        @Override
        @SuppressWarnings("deprecation") // Netty's interface names this type
        public Handle newHandle() {
            return new MaxMessageHandle() {
                @Override
                public int guess() {
                    return Math.clamp(Math.max(expected, droppable), BUFFER, LARGE_BUFFER);
                }
            };
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext added, Object message) {
        var arrived = (ByteBuf) message;
        if (droppable >= 0) {
            droppable -= arrived.readableBytes();
            arrived.release();
            if (droppable < 0) {
                connection.close();
            }
            return;
        }
        held = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(added.alloc(), held, arrived);
        decode();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext added) {
        connection.awaitRest();
    }

    /** The decoder must not hear of the end: it would decode all that it has at once. */
    @Override
    public void userEventTriggered(ChannelHandlerContext added, Object event) {
        if (!hasEnded && (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent)) {
            hasEnded = true;
            connection.clientHasEnded();
            decode();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        takeHeld().release();
    }

    /** The decoder passes on one part of a request for each call, and keeps the bytes after it. */
    private void decode() {
        while (!isPaused && (hasDecoded || held.isReadable())) {
            var next = hasDecoded ? Unpooled.EMPTY_BUFFER : takeHeld();
            hasDecoded = false;
            bytes += next.readableBytes();
            Objects.requireNonNull(context).fireChannelRead(next);
        }
        if (hasEnded && (!isPaused || droppable >= 0)) {
            connection.nothingMoreComes();
        } else if (!hasEnded) {
            channel.config().setAutoRead(held.readableBytes() < BUFFER);
        }
    }

    private ByteBuf takeHeld() {
        var taken = held;
        held = Unpooled.EMPTY_BUFFER;
        return taken;
    }

    /** Notes that the decoder has passed on a part of a request. */
    void decoded(HttpObject part) {
        hasDecoded = true;
        hasLargeDecoder |= part instanceof HttpRequest && bytes > BUFFER;
    }

    /** Notes how many bytes of a body are missing. */
    void expect(long missing) {
        expected = missing;
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
        decode();
        connection.awaitRest();
    }

    /** Begins with the next request. A decoder would keep the buffer of its longest line. */
    void next() {
        bytes = 0;
        headers = 0;
        expected = 0;
        if (hasLargeDecoder) {
            hasLargeDecoder = false;
            isPaused = false;
            channel.pipeline().replace(DECODER, DECODER, decoder()); // the new one gets the rest, and may pause this
            decode();
            connection.awaitRest();
        } else {
            resume();
        }
    }

    /** Decodes nothing more, and closes the connection if more than so many bytes come. */
    void drop(long most) {
        isPaused = true;
        droppable = most;
        takeHeld().release();
        channel.pipeline().replace(DECODER, DECODER, new ChannelInboundHandlerAdapter());
        decode();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Whether bytes have come that no request has taken. */
    boolean holdsMore() {
        return held.isReadable();
    }

    /** About how much heap the present request takes; 0 if none has begun. */
    long heap() {
        return (long) HEAP_PER_HEADER * headers + (long) HEAP_PER_BYTE * bytes;
    }
}

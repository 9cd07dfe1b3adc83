package dev.synod.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection. It has one {@link Exchange} at a time, so it answers in the order of the requests. Only the
 * port's event loop uses it.
 */
final class ServedConnection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(ServedConnection.class);

    /** How long a client may take for a whole header, and for the rest of a request that is refused. */
    private static final Duration HEADER_TIME = Duration.ofSeconds(10);

    private static final Duration IDLE_TIME = Duration.ofSeconds(75);

    /** A refused body is read up to this size, so that the answer reaches a client that reads only afterwards. */
    private static final int MOST_DROPPED = 32 << 20;

    final SocketChannel channel;
    final OpenConnections port;
    final RequestReader reader;

    private final InetAddress address;
    private final Optional<SslHandler> tls;
    private @Nullable Exchange exchange;
    private State state = State.IDLE;
    private boolean isCharged;

    /** When it is closed unless it has an exchange, by {@link System#nanoTime}. */
    private long deadline;

    private enum State {
        IDLE,
        /** A part of a header has come. */
        BEGUN,
        EXCHANGING,
        /** The last answer is sent. */
        ENDING
    }

    ServedConnection(SocketChannel channel, Optional<SslHandler> tls, OpenConnections port) {
        this.channel = channel;
        this.tls = tls;
        this.port = port;
        address = channel.remoteAddress().getAddress();
        deadline = System.nanoTime() + port.rules.settings().timeout().toNanos();
        reader = new RequestReader(channel, this, port.rules.headerBytes());
        channel.pipeline().addLast(reader, new HttpResponseEncoder(), this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            // The decoder passes on the rest of its bytes when the connection is closed.
            if (state != State.ENDING && channel.isActive() && message instanceof HttpObject part) {
                reader.decoded(part);
                if (part instanceof HttpRequest head) {
                    begin(head);
                } else if (exchange != null && part instanceof HttpContent content) {
                    exchange.add(content);
                }
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(HttpRequest head) {
        state = State.EXCHANGING;
        exchange = new Exchange(this, head);
        exchange.begin();
    }

    /** Called when all is decoded that has come. A request without a slot counts among those of strangers. */
    void awaitRest() {
        if (state == State.IDLE && reader.heap() > 0) {
            state = State.BEGUN;
            deadline = System.nanoTime() + HEADER_TIME.toNanos();
        }
        if (state == State.BEGUN || (exchange != null && exchange.lacksSlot())) {
            isCharged = true;
            port.memory.set(this, reader.heap()).forEach(ServedConnection::close);
        }
    }

    /** Called when the request has a slot, or needs none any more. */
    void discharge() {
        if (isCharged) {
            isCharged = false;
            port.memory.remove(this);
        }
    }

    /** The client sends nothing more. It may still read, but a proxy looks the same if its client has gone. */
    void clientHasEnded() {
        if (exchange != null) {
            exchange.clientIsGone();
        }
    }

    /** Called if the client has ended its stream, and all before that is decoded. */
    void nothingMoreComes() {
        if (state == State.BEGUN) {
            begin(RequestHeads.unfinished());
        } else if (exchange != null) {
            exchange.bodyEndsEarly();
        } else {
            close();
        }
    }

    /**
     * Called when the kernel has the whole answer.
     *
     * @param isLast whether the answer has said that the connection ends
     * @param wasRead whether the whole request has been read
     */
    void answered(boolean isLast, boolean wasRead) {
        exchange = null;
        discharge();
        if (state == State.ENDING) {
            return;
        }
        if (!isLast && !port.isDraining()) {
            state = State.IDLE;
            deadline = System.nanoTime() + IDLE_TIME.toNanos();
            reader.next();
        } else if (wasRead && !reader.holdsMore()) {
            close();
        } else {
            linger();
        }
    }

    /** To close with unread bytes resets the connection, and the client may then lose the answer. */
    private void linger() {
        state = State.ENDING;
        deadline = System.nanoTime() + HEADER_TIME.toNanos();
        var _ = tls.map(SslHandler::closeOutbound)
                .orElseGet(channel::newSucceededFuture)
                .addListener(_ -> {
                    var _ = channel.shutdownOutput();
                });
        reader.drop(MOST_DROPPED);
    }

    /** Applies the time limits. */
    void sweep(long now) {
        if (exchange != null) {
            exchange.sweep(now);
        } else if (now - deadline > 0) {
            close();
        }
    }

    /** Whether no request of it has a slot, or waits for one. */
    boolean isIdle() {
        return exchange == null || exchange.awaitsSmallBody();
    }

    long deadline() {
        return exchange == null ? deadline : exchange.deadline();
    }

    InetAddress address() {
        return address;
    }

    Optional<SSLSession> session() {
        return tls.map(handler -> handler.engine().getSession());
    }

    void close() {
        state = State.ENDING;
        reader.pause();
        port.remove(this);
        var _ = channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close();
        if (exchange != null) {
            exchange.closed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof DecoderException)) { // anybody can cause those
            LOG.error("closed a client's connection because of a defect", cause);
        }
        close();
    }
}

package dev.synod.server.transport;

import dev.synod.server.tls.IncomingTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the first bytes of each incoming connection, and begins TLS if both ends use it. If only one does, it says so.
 * Otherwise both ends would only see a closed connection.
 */
final class TlsDetection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(TlsDetection.class);

    /** The first byte of TLS. */
    private static final byte HANDSHAKE = 0x16;

    private final TransportContext transport;
    private final IncomingStream stream;
    private final Function<SSLEngine, IncomingTls> handlers;

    TlsDetection(TransportContext transport, IncomingStream stream, Function<SSLEngine, IncomingTls> handlers) {
        this.transport = transport;
        this.stream = stream;
        this.handlers = handlers;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && bytes.isReadable()) {
            boolean speaksTls = bytes.getByte(bytes.readerIndex()) == HANDSHAKE;
            var tls = speaksTls ? transport.settings().security().incoming() : Optional.<SSLEngine>empty();
            if (tls.isPresent()) {
                context.pipeline().addAfter(context.name(), "tls", handlers.apply(tls.get()));
            } else if (!speaksTls && !mayBeNode(bytes)) {
                stream.disconnect(); // a health checker or a browser, for which no setting of Synod would help
            } else if (transport.guard().isPresent()) {
                tell("it does not use TLS, but this node requires it. Set synod.peer.ssl-bundle there, too");
                stream.end(FrameStream.refusal("it accepts only TLS. Set synod.peer.ssl-bundle on this node, too"));
            } else if (speaksTls) {
                tell("it uses TLS, but this node does not. Set synod.peer.ssl-bundle on this node, too");
            }
            context.pipeline().remove(this);
        }
        context.fireChannelRead(message);
    }

    /** Whether these are the first bytes of a node that does not use TLS. SSH begins with the same letter. */
    private static boolean mayBeNode(ByteBuf bytes) {
        int arrived = Math.min(bytes.readableBytes(), Integer.BYTES);
        return ByteBufUtil.equals(bytes, bytes.readerIndex(), Unpooled.copyInt(FrameStream.PREFACE), 0, arrived);
    }

    private void tell(String sentence) {
        if (transport.once().first(stream.host(), sentence)) {
            LOG.warn("node={} refused a peer at={}: {}", transport.settings().self(), stream.host(), sentence);
        }
    }
}

package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.server.tls.Handshakes;
import dev.synod.server.tls.IncomingTls;
import dev.synod.server.tls.StrangerMemory;
import dev.synod.server.transport.tls.Authority;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class IncomingTlsTest {

    private static final int RECORD = 16_000;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ByteBuffer wire = ByteBuffer.allocate(4 * RECORD);
    private final SSLEngine client;
    private final IncomingTls tls;

    IncomingTlsTest() throws SSLException {
        var authority = new Authority("nodes");
        var own = authority.certificate("localhost");
        var server = SslContextBuilder.forServer(own.getKeyPair().getPrivate(), own.getCertificatePath())
                .build()
                .newEngine(channel.alloc());
        client = SslContextBuilder.forClient()
                .trustManager(Authority.credentials(own, authority).roots())
                .build()
                .newEngine(channel.alloc(), "localhost", 1);
        var answers = ByteBuffer.allocate(wire.capacity());
        for (int round = 0; round < 12; round++) { // the handshake
            step(client, answers, wire);
            step(server, wire, answers);
        }
        tls = new IncomingTls(server, channel, new IncomingTls.Limits(new Handshakes(), 1, new StrangerMemory<>()));
        channel.pipeline().addLast(tls);
    }

    @Test
    void aPeerCannotUpdateItsKeysWithoutEnd() throws SSLException {
        update(5);

        assertThatThrownBy(() -> update(20)).hasRootCauseMessage("too many key updates");
    }

    @Test
    void aPeerThatSendsMuchMayUpdateThemAgain() throws SSLException {
        update(8);
        for (long sent = 0; sent < IncomingTls.BYTES_PER_LIMIT; sent += RECORD) {
            send(RECORD);
        }
        update(8);

        assertThat(send(1)).isTrue();
    }

    /** Netty calls the handler in this way, and logs a trace for what reaches the end of the pipeline. */
    @Test
    void aStepThatFailsAfterItsConnectionHasEndedIsNotReported() throws Exception {
        var context = channel.pipeline().context(tls);
        tls.exceptionCaught(context, new SSLException("in time"));
        assertThatThrownBy(channel::checkException).hasMessage("in time");

        channel.pipeline().remove(tls);
        tls.exceptionCaught(context, new SSLException("late"));

        assertThatCode(channel::checkException).doesNotThrowAnyException();
    }

    private void update(int times) throws SSLException {
        for (int time = 0; time < times; time++) {
            client.beginHandshake();
            send(0);
        }
    }

    /** Returns whether data has arrived. */
    private boolean send(int bytes) throws SSLException {
        client.wrap(ByteBuffer.allocate(bytes), wire.clear());
        channel.writeInbound(Unpooled.copiedBuffer(wire.flip()));
        channel.releaseOutbound();
        return channel.releaseInbound();
    }

    private static void step(SSLEngine engine, ByteBuffer incoming, ByteBuffer outgoing) throws SSLException {
        engine.unwrap(incoming.flip(), ByteBuffer.allocate(incoming.capacity()));
        incoming.compact();
        Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
        engine.wrap(ByteBuffer.allocate(0), outgoing);
    }
}

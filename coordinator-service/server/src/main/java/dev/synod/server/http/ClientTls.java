package dev.synod.server.http;

import dev.synod.server.tls.Handshakes;
import dev.synod.server.tls.IncomingTls;
import dev.synod.server.tls.StrangerMemory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.web.server.Ssl;

/** The TLS of a port for clients. */
final class ClientTls {

    private final Ssl.ClientAuth certificates;
    private final Handshakes handshakes = new Handshakes();
    private final StrangerMemory<Channel> memory = new StrangerMemory<>();
    private volatile Supplier<SSLEngine> engines;

    ClientTls(SslBundle bundle, Ssl.ClientAuth certificates) {
        this.certificates = certificates;
        engines = engines(bundle, certificates);
    }

    /** New connections get the keys and the authorities of this bundle. */
    void renew(SslBundle bundle) {
        engines = engines(bundle, certificates);
    }

    private static Supplier<SSLEngine> engines(SslBundle bundle, Ssl.ClientAuth certificates) {
        var context = bundle.createSslContext();
        var parameters = context.createSSLEngine().getSSLParameters();
        Optional.ofNullable(bundle.getOptions().getCiphers()).ifPresent(parameters::setCipherSuites);
        Optional.ofNullable(bundle.getOptions().getEnabledProtocols()).ifPresent(parameters::setProtocols);
        switch (certificates) {
            case NEED -> parameters.setNeedClientAuth(true);
            case WANT -> parameters.setWantClientAuth(true);
            case NONE -> {} // the default
        }
        Supplier<SSLEngine> engines = () -> {
            var engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setSSLParameters(parameters);
            return engine;
        };
        var _ = engines.get(); // an unknown cipher or protocol fails here, and not at each connection
        return engines;
    }

    /** @param mostWaiting how many steps of handshakes may wait for a thread */
    SslHandler addTo(Channel channel, int mostWaiting) {
        var engine = engines.get();
        var tls = new IncomingTls(engine, channel, new IncomingTls.Limits(handshakes, mostWaiting, memory));
        channel.pipeline().addLast(new HelloLimit(engine, tls.handshakeFuture()), tls);
        return tls;
    }

    /** Answers no hello with long lists. Its session would keep them, also when its handshake no longer counts. */
    private static final class HelloLimit extends ChannelOutboundHandlerAdapter {

        private static final int MOST_SIGNATURE_SCHEMES = 128;
        private static final int MOST_SERVER_NAMES = 2;
        private static final int LONGEST_SERVER_NAME = 255;

        private final SSLEngine engine;
        private final Future<?> handshake;

        private HelloLimit(SSLEngine engine, Future<?> handshake) {
            this.engine = engine;
            this.handshake = handshake;
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            if (!handshake.isDone()
                    && engine.getHandshakeSession() instanceof ExtendedSSLSession session
                    && isLarge(session)) {
                session.invalidate(); // a resumed one is in the cache
                var _ = context.close();
            }
            var _ = context.write(message, written);
        }

        private static boolean isLarge(ExtendedSSLSession session) {
            var names = session.getRequestedServerNames();
            return session.getPeerSupportedSignatureAlgorithms().length > MOST_SIGNATURE_SCHEMES
                    || names.size() > MOST_SERVER_NAMES
                    || names.stream().anyMatch(name -> name.getEncoded().length > LONGEST_SERVER_NAME);
        }
    }
}

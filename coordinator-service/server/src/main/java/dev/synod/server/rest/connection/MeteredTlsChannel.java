package dev.synod.server.rest.connection;

import dev.synod.server.tls.HandshakeMemory;
import dev.synod.server.tls.KeyDerivations;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLHandshakeException;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** Tomcat's connection with TLS, which counts the bytes of its handshake in a {@link HandshakeMemory}. */
final class MeteredTlsChannel extends SecureNioChannel {

    /** A session keeps these lists of the hello, also when its handshake no longer counts. */
    private static final int MOST_SIGNATURE_SCHEMES = 128;

    private static final int MOST_SERVER_NAMES = 2;
    private static final int LONGEST_SERVER_NAME = 255;

    private final HandshakeMemory<NioSocketWrapper> memory;

    MeteredTlsChannel(SocketBufferHandler buffers, NioEndpoint endpoint, HandshakeMemory<NioSocketWrapper> memory) {
        super(buffers, endpoint);
        this.memory = memory;
    }

    @Override
    protected SSLEngineResult handshakeUnwrap(boolean mayRead) throws IOException {
        var connection = socketWrapper; // another thread may close this channel, which then forgets both
        var engine = sslEngine;
        if (connection == null || engine == null) {
            throw new ClosedChannelException();
        }
        if (mayRead && sc.read(netInBuffer) < 0) {
            throw new EOFException("the client has left during the handshake");
        }
        int arrived = netInBuffer.position();
        var result = new KeyDerivations().limit(() -> super.handshakeUnwrap(false)); // updates can follow Finished
        int consumed = arrived - netInBuffer.position();
        memory.add(connection, consumed).forEach(NioSocketWrapper::close);
        if (connection.isClosed()) {
            memory.remove(connection);
            throw new ClosedChannelException();
        }
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session && isLarge(session)) {
            session.invalidate(); // a resumed one is in the cache
            throw new SSLHandshakeException("the hello has too many signature schemes or server names");
        }
        return result;
    }

    private static boolean isLarge(ExtendedSSLSession session) {
        var names = session.getRequestedServerNames();
        return session.getPeerSupportedSignatureAlgorithms().length > MOST_SIGNATURE_SCHEMES
                || names.size() > MOST_SERVER_NAMES
                || names.stream().anyMatch(name -> name.getEncoded().length > LONGEST_SERVER_NAME);
    }

    @Override
    public int handshake(boolean mayRead, boolean mayWrite) throws IOException {
        int waitsFor = super.handshake(mayRead, mayWrite);
        var engine = sslEngine;
        if (isHandshakeComplete() && engine != null && !(engine instanceof EstablishedEngine)) {
            memory.remove(socketWrapper);
            sslEngine = new EstablishedEngine(engine);
        }
        return waitsFor;
    }

    @Override
    public void close(boolean force) throws IOException {
        memory.remove(socketWrapper);
        super.close(force);
    }
}

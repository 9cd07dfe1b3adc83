package dev.synod.server.rest.connection;

import dev.synod.server.tls.HandshakeMemory;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngineResult;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** Tomcat's connection with TLS, which counts the bytes of its handshake in a {@link HandshakeMemory}. */
final class MeteredTlsChannel extends SecureNioChannel {

    private final HandshakeMemory<NioSocketWrapper> memory;

    MeteredTlsChannel(SocketBufferHandler buffers, NioEndpoint endpoint, HandshakeMemory<NioSocketWrapper> memory) {
        super(buffers, endpoint);
        this.memory = memory;
    }

    @Override
    protected SSLEngineResult handshakeUnwrap(boolean mayRead) throws IOException {
        var connection = socketWrapper; // a closed channel may forget it
        if (mayRead && sc.read(netInBuffer) < 0) {
            throw new EOFException("the client has left during the handshake");
        }
        int arrived = netInBuffer.position();
        var result = super.handshakeUnwrap(false);
        memory.add(connection, arrived - netInBuffer.position()).ifPresent(NioSocketWrapper::close);
        if (connection.isClosed()) {
            memory.remove(connection);
            throw new ClosedChannelException();
        }
        return result;
    }

    @Override
    public int handshake(boolean mayRead, boolean mayWrite) throws IOException {
        int waitsFor = super.handshake(mayRead, mayWrite);
        if (isHandshakeComplete()) {
            memory.remove(socketWrapper);
        }
        return waitsFor;
    }

    @Override
    public void close(boolean force) throws IOException {
        memory.remove(socketWrapper);
        super.close(force);
    }
}

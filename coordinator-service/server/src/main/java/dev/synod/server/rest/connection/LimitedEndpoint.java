package dev.synod.server.rest.connection;

import dev.synod.server.tls.HandshakeMemory;
import dev.synod.server.tls.Handshakes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Tomcat's endpoint, which accepts new connections also if too many are open: it closes idle ones for them.
 *
 * <p>It closes first what an address has more of than others. So one address cannot keep others out, and needs no limit
 * of its own: behind an ingress or a sidecar, all clients have the same one. Of the connections of one address, it
 * closes those first that would soonest be closed anyway. These are connections that have never sent a whole request.
 */
final class LimitedEndpoint extends NioEndpoint {

    /** The part of all connections that it closes at once, so that it need not look at all of them each time. */
    private static final int PART = 32;

    /** The first 8 bytes of an IPv6 address are the network, in which one client can have any address. */
    private static final int NETWORK_BYTES = 8;

    private final Handshakes handshakes = new Handshakes();
    private final HandshakeMemory<NioSocketWrapper> memory = new HandshakeMemory<>();

    private record Idle(SocketWrapperBase<NioChannel> socket, Object network, long closesAt) {}

    private record Ranked(Idle idle, int rank) {}

    @Override
    public void setExecutor(Executor threads) {
        super.setExecutor(new FairExecutor(threads));
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler buffers) {
        return isSSLEnabled() ? new MeteredTlsChannel(buffers, this, memory) : super.createChannel(buffers);
    }

    @Override
    protected boolean setSocketOptions(SocketChannel socket) {
        int spare = 1 + getMaxConnections() / PART;
        if (connections.size() >= getMaxConnections() - spare) {
            makeRoom(spare);
        }
        return super.setSocketOptions(socket);
    }

    @Override
    public boolean processSocket(SocketWrapperBase<NioChannel> socket, SocketEvent event, boolean dispatch) {
        boolean isReady = event == SocketEvent.OPEN_READ || event == SocketEvent.OPEN_WRITE;
        if (dispatch && isReady && !socket.getSocket().isHandshakeComplete()) {
            int most = getMaxConnections() / 2; // these are not idle, so they could not be closed to make room
            handshakes.add(stage(socket), () -> super.processSocket(socket, event, false), socket::close, most);
            return true;
        }
        boolean isHandled = dispatch
                && event == SocketEvent.OPEN_READ
                && getHandler() instanceof IncompleteRequests requests
                && requests.handleAtOnce(socket);
        return isHandled || super.processSocket(socket, event, dispatch);
    }

    private static Handshakes.Stage stage(SocketWrapperBase<NioChannel> socket) {
        var engine = socket.getSocket() instanceof SecureNioChannel secure ? secure.getSslEngine() : null;
        return Handshakes.Stage.of(engine);
    }

    /** Lets a thread read from the connection; false if there is none. */
    boolean readInThread(SocketWrapperBase<NioChannel> socket) {
        return super.processSocket(socket, SocketEvent.OPEN_READ, true);
    }

    /**
     * Tells a request its TLS session, if it has one. Returns false if the handshake was for another host, which may
     * trust other authorities. Tomcat then refuses the request.
     */
    boolean describeTls(DirectRequest request, NioSocketWrapper socket) {
        if (!(socket.getSocket() instanceof SecureNioChannel secure)) {
            return true;
        }
        request.setTls(secure.getSSLSupport());
        return checkSni(socket.getSniHostName(), request.getServerName());
    }

    private void makeRoom(int wanted) {
        ranked().stream()
                .sorted(Comparator.comparingInt((Ranked each) -> -each.rank())
                        .thenComparingLong(each -> each.idle().closesAt()))
                .limit(wanted)
                .forEach(each -> close(each.idle().socket()));
    }

    /** All idle connections. The rank of each is how many of its network will stay open for longer. */
    private List<Ranked> ranked() {
        var idle = new ArrayList<Idle>();
        for (var socket : connections.values()) {
            if (isIdle(socket)) {
                long lastRead = ((NioSocketWrapper) socket).getLastRead();
                idle.add(new Idle(socket, network(socket), lastRead + socket.getReadTimeout()));
            }
        }
        idle.sort(Comparator.comparingLong(each -> -each.closesAt()));
        Map<Object, Integer> counts = new HashMap<>();
        return idle.stream()
                .map(each -> new Ranked(each, counts.merge(each.network(), 1, Integer::sum)))
                .toList();
    }

    private static Object network(SocketWrapperBase<NioChannel> socket) {
        try {
            return socket.getSocket().getIOChannel().getRemoteAddress() instanceof InetSocketAddress client
                    ? network(client.getAddress())
                    : "";
        } catch (IOException closed) {
            return "";
        }
    }

    private static Object network(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length > NETWORK_BYTES ? ByteBuffer.wrap(bytes, 0, NETWORK_BYTES) : address;
    }

    private static boolean isIdle(SocketWrapperBase<NioChannel> socket) {
        return socket instanceof NioSocketWrapper nio && nio.interestOpsHas(SelectionKey.OP_READ);
    }

    /** Closes a connection, unless a thread has begun to read from it, or the {@link RequestLoop} has it by now. */
    private static void close(SocketWrapperBase<NioChannel> socket) {
        if (socket.getLock().tryLock()) {
            try {
                if (isIdle(socket)) {
                    socket.close();
                }
            } finally {
                socket.getLock().unlock();
            }
        }
    }
}

package dev.synod.server.transport;

import dev.synod.api.internal.host.HostAddresses;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Transport;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.tls.Certificates;
import dev.synod.server.transport.wire.WireReader;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.IoEventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives messages over TCP. This node opens one stream to each peer that it connects to, and opens it
 * again when it ends. Other nodes open streams to this one; it answers them over the same stream.
 *
 * <p>One thread does all of it. Messages that the node's loop sends while that thread is busy are sent together. So the
 * busier a node is, the less a message costs.
 */
public final class TcpTransport implements Transport, AutoCloseable {

    private static final Duration LEAVING = Duration.ofSeconds(2);
    private static final Duration REFRESH_EVERY = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(TcpTransport.class);

    private final TransportSettings settings;
    private final TransportContext transport;
    private final IoEventLoop loop;
    private final InboxReference inbox = new InboxReference();
    private final PeerServer peerServer;
    private final PeerConnections connections;

    /** The port and its connections. An event loop that ends does not always close them. */
    private final ChannelGroup incoming;

    private Optional<Channel> server = Optional.empty();
    private volatile List<String> memberHosts = List.of();

    public TcpTransport(TransportSettings settings) {
        this.settings = settings;
        loop = NettyEventLoop.create(TcpTransport::thread);
        transport = new TransportContext(settings, loop, inbox);
        incoming = new DefaultChannelGroup(loop, true);
        peerServer = new PeerServer(transport);
        connections = new PeerConnections(transport);
        connections.call(settings.peers());
        if (settings.security() instanceof Certified(Certificates certificates, String observer)) {
            certificates.tell(() -> transport.soon(this::renew), this::refused);
        }
    }

    private void renew() {
        LOG.info("node={} has new certificates and opens new connections", settings.self());
        connections.renew();
        peerServer.renew();
    }

    private void refused(String sentence) {
        if (transport.once().first(sentence)) {
            LOG.warn("node={} refused a peer: {}", settings.self(), sentence);
        }
    }

    /**
     * Listens for peers and starts to connect to them. Messages sent before this call are dropped.
     *
     * @throws CannotListenException with a message that names the setting to change; the transport is closed then
     */
    public void start(Inbox to) {
        inbox.open(to);
        settings.listen().ifPresent(this::listen);
        connections.start();
        refreshAddresses();
        WireReader.loadSchemaInBackground();
    }

    private void listen(PeerAddress address) {
        var bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        peerServer.opened(channel);
                        incoming.add(channel);
                    }
                })
                .bind(new InetSocketAddress(address.host(), address.port()))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new CannotListenException(address, bound.cause());
        }
        incoming.add(bound.channel());
        server = Optional.of(bound.channel());
    }

    private static Thread thread(Runnable work) {
        Thread thread = new FastThreadLocalThread(work, "synod-peers");
        thread.setDaemon(true);
        return thread;
    }

    /** The port that this node listens on, also if the system chose it; empty if it does not listen. */
    public Optional<Integer> port() {
        return server.map(channel -> ((InetSocketAddress) channel.localAddress()).getPort());
    }

    /** Sends the message on a stream to or from that node, or on an observer's first that opens. Else drops it. */
    @Override
    public void send(NodeId to, PeerMessage message) {
        if (!connections.send(to, message) && !peerServer.send(to, message)) {
            transport.dropped().increment();
        }
    }

    @Override
    public long queuedDecreeBytes(NodeId to) {
        return connections.queuedDecreeBytes(to) + peerServer.queuedDecreeBytes(to);
    }

    @Override
    public void flush() {
        if (loop.inEventLoop()) { // else that thread is sending already
            transport.flush();
        }
    }

    /** The thread that reads and writes all connections. It drops its tasks once the transport is closed. */
    public Executor executor() {
        return task -> {
            if (loop.inEventLoop()) {
                transport.after(Duration.ZERO, task); // else tasks that ask for the next keep it from reading
            } else {
                transport.soon(task);
            }
        };
    }

    /** Ignores nodes whose address {@link PeerAddress#parse} cannot read. */
    @Override
    public void connectTo(SortedMap<NodeId, String> nodes) {
        Map<NodeId, PeerAddress> addresses = new TreeMap<>();
        nodes.forEach((node, text) -> address(node, text).ifPresent(address -> addresses.put(node, address)));
        addresses.remove(settings.self());
        connections.call(addresses);
    }

    @Override
    public void setDisks(KnownDisks disks) {
        transport.handshake().setDisks(disks);
        transport.soon(peerServer::refuseOtherClusters);
    }

    @Override
    public void setFounding(long fingerprint) {
        transport.handshake().setFounding(fingerprint);
    }

    @Override
    public void setLevel(int inForce) {
        transport.handshake().setLevel(inForce);
    }

    /** The releases of the nodes that have a connection to this one. */
    public SortedMap<NodeId, NodeRelease> releases() {
        return peerServer.releases();
    }

    /** For each peer with which the last attempt to connect was refused: by which of the two nodes, and why. */
    public SortedMap<NodeId, String> refusals() {
        return connections.refusals();
    }

    /** The peers whose streams have lately fallen silent again and again, although each was accepted. */
    public List<NodeId> unstablePeers() {
        return connections.unstablePeers();
    }

    /** The peers to which this node has failed to connect for some seconds. */
    public List<NodeId> unreached() {
        return connections.unreached();
    }

    /** Whether this node has a connection with that member, whichever of them has opened it. */
    public boolean isConnected(NodeId member) {
        return connections.isOpen(member) || peerServer.members().contains(member);
    }

    /** The members that have lately run as two processes; this node too, if a peer has said so. */
    public List<NodeId> duplicates() {
        return transport.duplicates().nodes();
    }

    @Override
    public Optional<Set<NodeId>> reachedBy() {
        return Optional.of(peerServer.members());
    }

    /**
     * Says that this node's API checks the rights of callers, and refuses observers that say that theirs does not. Call
     * this before {@link #start}.
     */
    public void requireCallers() {
        transport.handshake().requireCallers();
    }

    @Override
    public void setMembers(SortedMap<NodeId, String> members) {
        Map<NodeId, String> hosts = new TreeMap<>();
        members.forEach((node, text) -> address(node, text).ifPresent(address -> hosts.put(node, address.host())));
        transport.guard().ifPresent(guard -> guard.admit(hosts));
        transport.handshake().setMembers(members.keySet()); // second, or a new member would seem to have taken an id
        memberHosts = List.copyOf(hosts.values());
        memberHosts.forEach(HostAddresses.OF_THIS_PROCESS::refresh);
    }

    /** An observer connects to another member only in a failover, when the name service may be down too. */
    private void refreshAddresses() {
        memberHosts.forEach(HostAddresses.OF_THIS_PROCESS::refresh);
        transport.after(REFRESH_EVERY, this::refreshAddresses);
    }

    private Optional<PeerAddress> address(NodeId node, String text) {
        try {
            return Optional.of(PeerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            if (transport.once().first(node, text, "no address")) {
                LOG.warn("node={} peer={} has an invalid address: {}", settings.self(), node,
                        Handshake.printable(String.valueOf(e.getMessage())));
            }
            return Optional.empty();
        }
    }

    /** The number of messages dropped since the start, because there was no stream or newer ones needed the room. */
    public long dropped() {
        return transport.dropped().sum();
    }

    /** Closes all connections, and drops waiting messages. The inbox receives nothing after this. */
    @Override
    public void close() {
        inbox.close();
        if (loop.isShuttingDown()) {
            return;
        }
        long millis = LEAVING.toMillis();
        loop.submit(connections::close).awaitUninterruptibly(millis);
        incoming.close().awaitUninterruptibly(millis);
        loop.shutdownGracefully(0, millis, TimeUnit.MILLISECONDS).awaitUninterruptibly(millis);
    }
}

package dev.synod.server.transport;

import dev.synod.api.internal.host.HostAddresses;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.tls.PeerAuthentication;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.WireReader;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to talk to a peer: connects, sends a greeting, and after the welcome sends messages and receives answers.
 * Everything runs on the event loop.
 *
 * <p>Each attempt resolves the host again, since a pod that moves keeps its name.
 */
final class OutgoingStream extends FrameStream {

    /** Events of a stream, in this order. {@link #ended} comes exactly once, and is the last one. */
    interface Events {

        void welcomed(OutgoingStream stream);

        /** The peer reads again, so {@link OutgoingStream#isReady} may be true. */
        void ready();

        /** The peer has sent messages; empty if they were not valid. */
        void heard(Optional<List<Wire.PeerMessage>> messages);

        /** The peer, or this node, has a new certificate. */
        void renewed();

        void ended(OutgoingStream stream, Wire.Farewell farewell);
    }

    /** How the reason begins if the host has no address. */
    static final String UNRESOLVED = "Unable to resolve host ";

    /** The reason if the host's name is still being looked up. */
    static final String NO_NAME_SERVICE = "the name service does not answer";

    /** The reason if another program answers the greeting, for example a server of HTTP. */
    static final String NOT_A_NODE = "answers, but not as a node of Synod";

    /** The reason if the greeting gets no answer, for example from the API of a node. */
    static final String NO_ANSWER = "accepts connections, but does not answer";

    private final TransportContext transport;
    private final PeerAddress address;
    private final Events events;
    private boolean isResolved;
    private boolean isConnected;
    private boolean left;
    private long welcomedNanos;

    OutgoingStream(TransportContext transport, PeerAddress address, Events events) {
        super(transport.loop());
        this.transport = transport;
        this.address = address;
        this.events = events;
    }

    void greet(NodeId peer) {
        var _ = HostAddresses.OF_THIS_PROCESS.find(address.host()).thenAccept(found -> transport.soon(() -> {
            if (found.isEmpty()) {
                end(farewell(UNRESOLVED + address.host()));
            } else {
                connect(peer, found);
            }
        }));
    }

    /** Tries the addresses one after the other. */
    private void connect(NodeId peer, List<InetAddress> addresses) {
        if (!isOpen()) {
            return;
        }
        isResolved = true;
        var connecting = new Bootstrap()
                .group(transport.loop())
                .channel(NioSocketChannel.class)
                .disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TransportContext.SILENCE.toMillis() / 2)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(addresses.getFirst(), address.port());
        var _ = connecting.addListener(done -> {
            if (done.isSuccess()) {
                connected(peer, connecting.channel());
            } else if (addresses.size() > 1) {
                connect(peer, addresses.subList(1, addresses.size()));
            } else {
                end(farewell(String.valueOf(done.cause().getMessage())));
            }
        });
    }

    private void connected(NodeId peer, Channel channel) {
        if (isOpen()) {
            isConnected = true;
            attach(channel, transport.settings().security().outgoing(address));
            var _ = channel.write(Unpooled.copyInt(PREFACE));
            write(transport.handshake().to(peer));
        } else {
            var _ = channel.close();
        }
    }

    @Override
    public void send(List<Wire.PeerMessage> messages) {
        write(Wire.Parcel.newBuilder().addAllMessages(messages).build());
    }

    /** The time since the peer's welcome; zero if there was none. */
    Duration age() {
        return isAccepted() ? Duration.ofNanos(System.nanoTime() - welcomedNanos) : Duration.ZERO;
    }

    /** Ends when all sent messages should have arrived, and tells nobody: another stream has replaced this one. */
    void leave() {
        left = true;
        if (isAccepted()) {
            transport.after(TransportContext.SILENCE, this::disconnect);
        } else {
            disconnect();
        }
    }

    @Override
    void received(byte[] frame) {
        var welcome = WireReader.WELCOMES.parse(frame);
        if (welcome.filter(Wire.Welcome::hasFarewell).isPresent()) {
            var farewell = welcome.get().getFarewell();
            if (farewell.getLevel() > 0) {
                transport.inbox().levelNeeded(farewell.getLevel());
            }
            end(farewell);
            return;
        }
        if (!isAccepted()) {
            if (welcome.isEmpty()) {
                end(farewell(NOT_A_NODE));
                return;
            }
            accept();
            welcomedNanos = System.nanoTime();
            transport.guard().ifPresent(this::checkCertificateLater);
            events.welcomed(this);
        }
        if (welcome.filter(Wire.Welcome::getRenewed).isPresent()) {
            events.renewed();
        }
        events.heard(welcome.map(Wire.Welcome::getMessagesList));
    }

    @Override
    void unreadable(String reason) {
        end(farewell(isAccepted() ? reason : NOT_A_NODE));
    }

    @Override
    void silent() {
        if (!isResolved) {
            end(farewell(NO_NAME_SERVICE));
        } else if (isConnected && !isAccepted()) {
            end(farewell(NO_ANSWER));
        } else {
            super.silent();
        }
    }

    @Override
    FrameBudget budget() {
        return transport.ofMembers();
    }

    @Override
    void writable() {
        events.ready();
    }

    /** The peer may vote over this stream. Its certificate may expire, or its authority may leave the trust store. */
    private void checkCertificateLater(PeerAuthentication guard) {
        transport.after(PeerAuthentication.CHECKED_EVERY, () -> {
            if (isOpen() && !left) {
                session().flatMap(guard::refusalOfCalled)
                        .ifPresentOrElse(why -> end(farewell(why)), () -> checkCertificateLater(guard));
            }
        });
    }

    @Override
    void end(Wire.Farewell farewell) {
        if (isOpen()) {
            disconnect();
            if (!left) {
                events.ended(this, farewell);
            }
        }
    }
}

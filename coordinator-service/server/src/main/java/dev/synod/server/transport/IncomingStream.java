package dev.synod.server.transport;

import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.WireReader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * One stream that another node opened to this one. {@link PeerServer} checks its greeting; then it brings messages.
 * This node can answer over the same stream. Everything except {@link #send} runs on the event loop.
 */
final class IncomingStream extends FrameStream {

    private final TransportContext transport;
    private final PeerServer peerServer;
    private Optional<NodeId> from = Optional.empty();
    private volatile Optional<MessageSender> sender = Optional.empty();
    private volatile NodeRelease release = NodeRelease.THIS;
    private volatile Wire.Greeting greeting = Wire.Greeting.getDefaultInstance();
    private boolean isMember;
    private boolean hasPreface;

    IncomingStream(TransportContext transport, PeerServer peerServer) {
        super(transport.loop());
        this.transport = transport;
        this.peerServer = peerServer;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
        if (!hasPreface && isOpen()) {
            if (in.readableBytes() < Integer.BYTES) {
                return;
            }
            hasPreface = in.readInt() == PREFACE;
            if (!hasPreface) {
                disconnect(); // a browser or a port scanner, which is not worth a line in the log
            }
        }
        super.decode(context, in, unused);
    }

    @Override
    void received(byte[] frame) {
        var parcel = WireReader.PARCELS.parse(frame);
        if (from.isEmpty()) {
            peerServer.greeted(this, parcel);
        } else if (isMember()) {
            transport.intake().take(from.get(), parcel.map(Wire.Parcel::getMessagesList));
        } else {
            transport.intake().takeQuestions(from.get(), parcel.map(Wire.Parcel::getMessagesList), this);
        }
    }

    /** Whether the peer may do more than ask. A node that joins may do so from the moment at which it is added. */
    private boolean isMember() {
        isMember = isMember || (from.isPresent() && !isOfObserver() && mayBeMember());
        return isMember;
    }

    /** Any thread may call this. */
    boolean isOfObserver() {
        return greeting.getRole() == Wire.Role.OBSERVER;
    }

    /** Whether the peer has a member's certificate. Without TLS, everybody is trusted. */
    boolean mayBeMember() {
        return transport.guard().map(guard -> guard.isOfMember(session().orElseThrow())).orElse(true);
    }

    /** Checks the certificate again with the next message. */
    void doubtMembership() {
        isMember = false;
    }

    /** Accepts the stream. {@link #welcome} then tells the peer. */
    void accept(NodeId peer, Wire.Greeting greeting) {
        from = Optional.of(peer);
        this.greeting = greeting;
        release = new NodeRelease(
                Handshake.printable(greeting.getRelease().getName()), greeting.getRelease().getLevel());
        accept();
    }

    void welcome() {
        write(Wire.Welcome.getDefaultInstance());
    }

    /** If the peer reads answers on this stream. */
    void answerBy(MessageSender opened) {
        opened.open(this);
        sender = Optional.of(opened);
    }

    /** Any thread may call this; it does not block. False if the peer reads no answers on this stream. */
    boolean send(PeerMessage message) {
        Optional<MessageSender> open = sender.filter(MessageSender::isOpen);
        open.ifPresent(by -> by.send(message));
        return open.isPresent();
    }

    /** The bytes that wait for the peer to read them. Any thread may call this. */
    long backlog() {
        return sender.map(MessageSender::waitingBytes).orElse(0L) + channel().bytesBeforeWritable();
    }

    /** Any thread may call this. */
    long queuedDecreeBytes() {
        return sender.map(MessageSender::queuedDecreeBytes).orElse(0L);
    }

    /** Drops the messages that wait; false if there are none. Any thread may call this. */
    boolean dropWaiting() {
        return sender.map(MessageSender::dropWaiting).orElse(false);
    }

    @Override
    public void send(List<Wire.PeerMessage> messages) {
        write(Wire.Welcome.newBuilder().addAllMessages(messages).build());
    }

    @Override
    FrameBudget budget() {
        return isMember() ? transport.ofMembers() : transport.ofObservers();
    }

    @Override
    void writable() {
        sender.ifPresent(MessageSender::deliverSoon);
    }

    /** The greeting with which the stream was accepted. */
    Wire.Greeting greeting() {
        return greeting;
    }

    /** The release of the node that opened the stream. */
    NodeRelease release() {
        return release;
    }

    /** The caller's address without the port, which differs for each attempt. */
    String host() {
        return channel().remoteAddress() instanceof InetSocketAddress internet
                ? internet.getAddress().getHostAddress()
                : "unknown";
    }

    /** Asks the sender to open a new stream, which then replaces this one. */
    void renew() {
        if (isOpen()) {
            write(Wire.Welcome.newBuilder().setRenewed(true).build());
        }
    }

    /** The caller gets some time to close the connection. If this end did, a reset could overtake the farewell. */
    @Override
    void end(Wire.Farewell farewell) {
        if (!isOpen()) {
            return;
        }
        stopReading();
        sender.ifPresent(MessageSender::close);
        from.ifPresent(peer -> peerServer.ended(peer, this));
        if (!hasPreface && !farewell.getRefused()) {
            disconnect(); // the caller may be about to begin TLS, and could not read a farewell
        } else if (channel().isActive()) {
            transport.after(TransportContext.SIGN_OF_LIFE, this::disconnect);
            write(Wire.Welcome.newBuilder().setFarewell(farewell).build());
        }
    }
}

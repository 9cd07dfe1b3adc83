package dev.synod.server.transport;

import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to a peer, many at a time, while the peer reads. Only the event loop takes them from the outbox,
 * so that a stream has only one writer.
 */
final class MessageSender {

    /** A stream on which messages can be sent to the peer. */
    interface Way {

        /** Whether a message would be sent at once, and not wait in memory. */
        boolean isReady();

        void send(List<Wire.PeerMessage> messages);
    }

    private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);

    /**
     * Maximum number and size of messages that are sent together. Larger parcels cost less per message, but keep the
     * peer waiting. With one message per parcel, only a quarter as many small messages per second arrive.
     */
    static final Outbox.Bounds PARCEL = new Outbox.Bounds(256, 256 << 10);

    /** Bytes that a message needs in a parcel besides its own: its field number and its length. */
    private static final int WRAPPING = 6;

    private final TransportContext transport;
    private final NodeId peer;
    private final Outbox outbox;
    private Optional<Way> way = Optional.empty();

    MessageSender(TransportContext transport, NodeId peer) {
        this.transport = transport;
        this.peer = peer;
        outbox = new Outbox(Outbox.Bounds.STANDARD, transport.dropped());
    }

    /** Whether there is a stream to the peer, or one is expected. */
    boolean isOpen() {
        return outbox.isOpen();
    }

    /** Any thread may call this; it does not block. */
    void send(PeerMessage message) {
        if (outbox.offer(message)) {
            deliverSoon();
        }
    }

    /** Any thread may call this. */
    void deliverSoon() {
        transport.due().add(this);
        transport.soon(transport::flush);
    }

    /** Any thread may call this. */
    long waitingBytes() {
        return outbox.weight();
    }

    /** Any thread may call this. */
    long queuedDecreeBytes() {
        return outbox.queuedDecreeBytes();
    }

    /** Drops the waiting messages; false if there are none. Any thread may call this. */
    boolean dropWaiting() {
        return outbox.clear();
    }

    /** Keeps messages from now on, for a stream that is about to open. */
    void expectStream() {
        outbox.open();
    }

    void open(Way to) {
        way = Optional.of(to);
        outbox.open();
    }

    /** The stream has ended. Drops the waiting messages. */
    void close() {
        way = Optional.empty();
        outbox.close();
    }

    /** Sends waiting messages while the peer reads. When the peer reads again, its stream calls this again. */
    void deliver() {
        while (way.isPresent() && way.get().isReady()) {
            List<PeerMessage> messages = outbox.take(PARCEL);
            if (messages.isEmpty()) {
                return;
            }
            List<Wire.PeerMessage> wire = new ArrayList<>(messages.size());
            messages.forEach(message -> wire.add(PeerMessages.toWire(message)));
            send(way.get(), wire);
        }
    }

    private void send(Way to, List<Wire.PeerMessage> messages) {
        long size = 0;
        for (var message : messages) {
            size += message.getSerializedSize() + WRAPPING;
        }
        if (size <= TransportContext.LARGEST_PARCEL) {
            to.send(messages);
        } else if (messages.size() > 1) {
            messages.forEach(message -> send(to, List.of(message)));
        } else {
            transport.dropped().increment();
            if (transport.once().first(peer, "too large")) {
                LOG.warn("node={} peer={} dropped a message of {} bytes, since a peer reads at most {}",
                        transport.settings().self(), peer, size, TransportContext.LARGEST_PARCEL);
            }
        }
    }
}

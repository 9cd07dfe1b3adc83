package dev.synod.server.transport;

import dev.synod.node.port.MessageSize;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Messages that wait for a peer's stream. If it is full, it drops the oldest ones: they are out of date by then, and a
 * node that still needs them asks again.
 *
 * <p>Large messages wait in a row of their own, and take turns with the others. Otherwise a heartbeat could wait behind
 * many megabytes for longer than the peer's patience.
 *
 * <p>The node's loop adds messages, and the event loop removes them.
 */
final class Outbox {

    /**
     * The maximum size of an outbox.
     *
     * @param messages number of waiting messages
     * @param bytes size of waiting messages, by {@link MessageSize}
     */
    record Bounds(int messages, long bytes) {

        static final Bounds STANDARD = new Bounds(4_096, 32 << 20);
    }

    /** Messages of more bytes are large. */
    private static final long LARGE = 64 << 10;

    private final Bounds bounds;
    private final LongAdder dropped;
    private final ArrayDeque<PeerMessage> waiting = new ArrayDeque<>();
    private final ArrayDeque<PeerMessage> large = new ArrayDeque<>(); // and all of the ledger, in its order
    private boolean isTurnOfLarge;
    private long weight;
    private long queuedDecreeBytes;
    private volatile boolean open;
    private boolean expected;

    /** @param dropped counts the messages that are never sent */
    Outbox(Bounds bounds, LongAdder dropped) {
        this.bounds = bounds;
        this.dropped = dropped;
    }

    /** Whether there is a stream. Does not block. */
    boolean isOpen() {
        return open;
    }

    /**
     * Adds a message, or drops it if there is no stream.
     *
     * @return whether the caller must schedule a call of {@link #take}, because none is scheduled
     */
    synchronized boolean offer(PeerMessage message) {
        if (!open) {
            dropped.increment();
            return false;
        }
        long size = MessageSize.of(message);
        (size > LARGE || isOfLedger(message) ? large : waiting).addLast(message);
        weight += size;
        queuedDecreeBytes += decreeBytes(message, size);
        while (waiting.size() + large.size() > bounds.messages() || weight > bounds.bytes()) {
            boolean isOfLarge = weight > bounds.bytes() ? !large.isEmpty() : large.size() > waiting.size();
            removeOldest(isOfLarge ? large : waiting);
            dropped.increment();
        }
        boolean nobodyOnTheWay = !expected;
        expected = true;
        return nobodyOnTheWay;
    }

    /** Whether the message tells chosen decrees, or news that a peer compares with them. They keep their order. */
    private static boolean isOfLedger(PeerMessage message) {
        return message instanceof PeerMessage.PresidentNews || message instanceof Consensus(Message.Chosen chosen);
    }

    /**
     * Removes the oldest messages, all large or none: at least one if there is any. After an empty result, the next
     * {@link #offer} asks for another call.
     */
    synchronized List<PeerMessage> take(Bounds most) {
        isTurnOfLarge = !large.isEmpty() && (isTurnOfLarge || waiting.isEmpty());
        var row = isTurnOfLarge ? large : waiting;
        isTurnOfLarge = !isTurnOfLarge;
        List<PeerMessage> taken = new ArrayList<>(Math.min(row.size(), most.messages()));
        long before = weight;
        while (!row.isEmpty() && taken.size() < most.messages() && before - weight < most.bytes()) {
            taken.add(removeOldest(row));
        }
        expected = !taken.isEmpty();
        return taken;
    }

    synchronized void open() {
        open = true;
        expected = false;
    }

    /** Drops all messages, and also new ones until it is opened again. */
    synchronized void close() {
        open = false;
        clear();
    }

    /** Drops all messages; false if there are none. */
    synchronized boolean clear() {
        int messages = waiting.size() + large.size();
        dropped.add(messages);
        waiting.clear();
        large.clear();
        weight = 0;
        queuedDecreeBytes = 0;
        return messages > 0;
    }

    /** The size of the waiting messages in bytes. */
    synchronized long weight() {
        return weight;
    }

    /**
     * How much room the waiting chosen decrees take, in bytes. A small message counts as one message's share of the
     * outbox: otherwise small decrees would be dropped while there seems to be room.
     */
    synchronized long queuedDecreeBytes() {
        return queuedDecreeBytes;
    }

    private long decreeBytes(PeerMessage message, long size) {
        long share = bounds.bytes() / bounds.messages();
        return message instanceof Consensus(Message.Chosen chosen) ? Math.max(size, share) : 0;
    }

    private PeerMessage removeOldest(ArrayDeque<PeerMessage> row) {
        PeerMessage oldest = row.removeFirst();
        long size = MessageSize.of(oldest);
        weight -= size;
        queuedDecreeBytes -= decreeBytes(oldest, size);
        return oldest;
    }
}

package dev.synod.server.processes;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Streams of one topic's events, read by one thread, which only counts the events: it must not measure itself. */
final class EventStreams implements AutoCloseable {

    private static final int BUFFER = 1 << 16;
    private static final Duration WITHIN = Duration.ofSeconds(20);

    private final List<Integer> ports;
    private final byte[] request;
    private final Selector selector;
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private int opened;

    private static final class Stream {

        private boolean hasBegun;
        private byte last;
    }

    EventStreams(ClusterOfProcesses cluster, String topic) throws IOException {
        ports = cluster.nodes().stream().map(InstanceProcess::port).toList();
        request = ("GET /v1/topics/" + topic + "/stream HTTP/1.1\r\nHost: localhost\r\n"
                        + "Accept: text/event-stream\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        selector = Selector.open();
        Thread.ofPlatform().daemon().start(this::read);
    }

    /** Opens more, until there are so many, and waits until the cluster has answered all. */
    void open(int count) throws IOException {
        for (; opened < count; opened++) {
            int port = ports.get(opened % ports.size());
            var socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.write(ByteBuffer.wrap(request)); // it always fits into the socket's buffer
            socket.configureBlocking(false);
            socket.register(selector, SelectionKey.OP_READ, new Stream());
            selector.wakeup();
        }
        Await.until(count + " streams", WITHIN, () -> begun.get() == count);
    }

    /** How many events all streams have received together. */
    long delivered() {
        return delivered.get();
    }

    /** Waits until all streams together have received so many events. Fails if the cluster has ended one. */
    void awaitDelivered(long events) {
        Await.until("event " + events, WITHIN, () -> {
            if (ended.get() > 0) {
                throw new AssertionError("the cluster has ended " + ended + " of " + opened + " streams");
            }
            return delivered.get() >= events;
        });
    }

    private void read() {
        var buffer = ByteBuffer.allocateDirect(BUFFER);
        var bytes = new byte[BUFFER];
        try {
            while (selector.isOpen()) {
                selector.select(key -> read(key, buffer, bytes));
            }
        } catch (IOException e) {
            ended.incrementAndGet();
        }
    }

    private void read(SelectionKey key, ByteBuffer buffer, byte[] bytes) {
        try {
            int length = ((SocketChannel) key.channel()).read(buffer.clear());
            if (length < 0) {
                throw new IOException("the stream ended");
            }
            buffer.flip().get(bytes, 0, length);
            count((Stream) key.attachment(), bytes, length);
        } catch (IOException gone) {
            key.cancel();
            ended.incrementAndGet();
        }
    }

    /** An empty line ends an event. The lines of HTTP itself end with two characters. */
    private void count(Stream stream, byte[] bytes, int length) {
        if (!stream.hasBegun) {
            stream.hasBegun = true;
            begun.incrementAndGet();
        }
        int events = 0;
        byte last = stream.last;
        for (int at = 0; at < length; at++) {
            events += last == '\n' && bytes[at] == '\n' ? 1 : 0;
            last = bytes[at];
        }
        stream.last = last;
        delivered.addAndGet(events);
    }

    @Override
    public void close() throws IOException {
        for (var key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}

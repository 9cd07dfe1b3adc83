package dev.synod.server.transport;

import dev.synod.node.port.PeerMessage;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** Somebody who sends frames to a node's port, and otherwise sends what it likes. */
final class RawSender implements AutoCloseable {

    private static final int MANY = 100_000;

    /** All of them, in order. */
    final Queue<Wire.Welcome> welcomes = new ConcurrentLinkedQueue<>();

    /** Completes with the first welcome. */
    final CompletableFuture<Wire.Welcome> welcome = new CompletableFuture<>();

    /** Completes when the node ends the stream; with an empty farewell if it sent none. */
    final CompletableFuture<Wire.Farewell> end = new CompletableFuture<>();

    private final Socket socket;
    private final RawFrames frames;
    private final Semaphore wanted;

    RawSender(PeerAddress address) {
        this(address, MANY);
    }

    /** Reads only so many welcomes. */
    RawSender(PeerAddress address, int welcomes) {
        try {
            socket = new Socket(address.host(), address.port());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        frames = new RawFrames(socket);
        wanted = new Semaphore(welcomes);
        frames.write("SYND".getBytes(StandardCharsets.US_ASCII));
        Thread.startVirtualThread(this::listen);
    }

    private void listen() {
        try {
            while (!end.isDone()) {
                wanted.acquireUninterruptibly();
                var message = Wire.Welcome.parseFrom(frames.read());
                if (message.hasFarewell()) {
                    end.complete(message.getFarewell());
                } else {
                    welcomes.add(message);
                    welcome.complete(message);
                }
            }
        } catch (IOException closed) {
            end.complete(Wire.Farewell.getDefaultInstance());
        }
    }

    static Wire.Parcel greeting(Wire.Role role, int from, int to) {
        Wire.Parcel plain = greeting(1, "test", from, to);
        return plain.toBuilder()
                .setGreeting(plain.getGreeting().toBuilder().setRole(role))
                .build();
    }

    /** Reads everything from now on, after a limit on what to read. */
    void read() {
        wanted.release(MANY);
    }

    /** What the welcomes brought. */
    List<PeerMessage> answers() {
        return welcomes.stream()
                .flatMap(each -> each.getMessagesList().stream())
                .map(PeerMessages::fromWire)
                .toList();
    }

    static Wire.Parcel greeting(int version, String cluster, int from, int to) {
        return Wire.Parcel.newBuilder()
                .setGreeting(Wire.Greeting.newBuilder()
                        .setVersion(version)
                        .setCluster(cluster)
                        .setFrom(from)
                        .setTo(to))
                .build();
    }

    void send(byte[] bytes) {
        frames.send(bytes);
    }

    void send(Wire.Parcel parcel) {
        send(parcel.toByteArray());
    }

    /** Sends a length and bytes that need not fit it, and no sign of life after them. */
    void write(int length, byte[] bytes) {
        frames.write(ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(length).put(bytes).array());
    }

    void halfClose() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() {
        frames.close();
        read();
    }
}

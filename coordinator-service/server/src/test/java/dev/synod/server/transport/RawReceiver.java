package dev.synod.server.transport;

import dev.synod.server.transport.v1.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Somebody whom a node may call, who says nothing but what it is told to, byte by byte. Welcomes one caller. */
final class RawReceiver implements AutoCloseable {

    /** Completes with the first parcel. */
    final CompletableFuture<Wire.Parcel> greeting = new CompletableFuture<>();

    final Queue<Wire.Parcel> parcels = new ConcurrentLinkedQueue<>();

    private final CompletableFuture<RawFrames> stream = new CompletableFuture<>();
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Thread reader = Thread.startVirtualThread(this::listen);

    RawReceiver() throws IOException {}

    private void listen() {
        try (var socket = server.accept()) {
            socket.getInputStream().skipNBytes(Integer.BYTES);
            var frames = new RawFrames(socket);
            greeting.complete(Wire.Parcel.parseFrom(frames.read()));
            frames.send(new byte[0]);
            stream.complete(frames);
            while (true) {
                byte[] frame = frames.read();
                if (frame.length > 0) {
                    parcels.add(Wire.Parcel.parseFrom(frame));
                }
            }
        } catch (IOException closed) {
            stream.completeExceptionally(closed);
        }
    }

    PeerAddress address() {
        return new PeerAddress(Loopback.HOST, server.getLocalPort());
    }

    /** To the caller, once it has greeted. */
    void say(byte[] welcome) {
        stream.join().send(welcome);
    }

    @Override
    public void close() throws IOException {
        server.close();
        reader.interrupt();
    }
}

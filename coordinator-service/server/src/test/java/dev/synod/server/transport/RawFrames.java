package dev.synod.server.transport;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The frames of {@code peer.proto} on a plain socket. It sends signs of life once it has sent anything else. */
final class RawFrames implements AutoCloseable {

    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    private final Socket socket;
    private boolean isAlive;

    RawFrames(Socket socket) {
        this.socket = socket;
    }

    byte[] read() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    synchronized void send(byte[] frame) {
        write(ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
        if (!isAlive) {
            isAlive = true;
            var _ = TIMER.scheduleAtFixedRate(() -> send(new byte[0]), 1, 1, TimeUnit.SECONDS); // until it throws
        }
    }

    /** Sends bytes as they are. */
    synchronized void write(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

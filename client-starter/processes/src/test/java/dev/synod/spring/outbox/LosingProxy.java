package dev.synod.spring.outbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A proxy before one node. It closes the connection in place of each 20th receipt for a batch. */
final class LosingProxy implements AutoCloseable {

    private static final int EACH = 20;

    private final ServerSocket server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger receipts = new AtomicInteger();
    private final URI node;

    LosingProxy(URI node) throws IOException {
        this.node = node;
        threads.execute(this::accept);
    }

    String address() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    int lost() {
        return receipts.get() / EACH;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                var client = server.accept();
                threads.execute(() -> serve(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                var target = new Socket(node.getHost(), node.getPort())) {
            client.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            threads.execute(() -> pass(client, target));
            pass(target, client);
        } catch (IOException away) {
            // The client sees its connection closed.
        }
    }

    private void pass(Socket from, Socket to) {
        var bytes = new byte[65_536];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                var text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
                if (text.contains("\"repeated\"") && receipts.incrementAndGet() % EACH == 0) {
                    return;
                }
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // Both sides are closed.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}

package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;

/** Do clients that always have a next request let the others have their turn? */
@RestDoorTest
@Timeout(60)
class PipeliningTest {

    /** More than there are processors for the threads of requests. */
    private static final int CLIENTS = 2 * Runtime.getRuntime().availableProcessors();

    private final List<PlainConnection> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch served = new CountDownLatch(CLIENTS);

    @Autowired
    private Http http;

    @AfterEach
    void close() throws IOException, InterruptedException {
        for (var client : clients) {
            client.close();
        }
        for (var thread : threads) {
            thread.join();
        }
    }

    /** These requests never wait for the node. */
    @Test
    void allAreServedAndNewClientsToo() throws IOException {
        for (int client = 0; client < CLIENTS; client++) {
            flood(get("/v1/nothing").repeat(1_000));
        }

        Await.until("each has many answers", () -> served.getCount() == 0);
        for (int time = 0; time < 20; time++) {
            try (var probe = PlainConnection.to(http.port())) {
                assertThat(probe.ask(get("/v1/cluster"))).contains(" 200 ");
            }
        }
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    /** Sends and reads until the test closes the connection. */
    private void flood(String requests) throws IOException {
        var client = new PlainConnection(new Socket("localhost", http.port()));
        clients.add(client);
        threads.add(Thread.ofPlatform().start(() -> send(client, requests)));
        threads.add(Thread.ofPlatform().start(() -> read(client.socket)));
    }

    private static void send(PlainConnection client, String requests) {
        try {
            for (int time = 0; time < 10_000; time++) {
                client.send(requests);
            }
        } catch (UncheckedIOException closed) {
            // The test is over.
        }
    }

    private void read(Socket socket) {
        try {
            socket.getInputStream().skipNBytes(100_000);
            served.countDown();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // The test is over, or it misses these answers.
        }
    }
}

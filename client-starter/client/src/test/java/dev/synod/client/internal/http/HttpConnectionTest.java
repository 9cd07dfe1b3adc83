package dev.synod.client.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.synod.client.internal.http.HttpConnection.Answer;
import dev.synod.client.internal.http.HttpConnection.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does it read what servers may answer, and keep its connection? */
@Timeout(60)
class HttpConnectionTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> accepted = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> closed = new LinkedBlockingQueue<>();
    private volatile boolean isHangingUp;
    private final ServerSocket server;
    private final HttpConnection connection;

    HttpConnectionTest() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var url = URI.create("http://127.0.0.1:" + server.getLocalPort());
        connection = new HttpConnection(url, Optional.empty(), WITHIN);
    }

    /** Sends the next answer after each request; closes the connection after an empty one. */
    @BeforeEach
    void serve() {
        var serving = new Thread(() -> {
            while (!server.isClosed()) {
                try (var socket = server.accept()) {
                    accepted.add("one");
                    var read = new StringBuilder();
                    for (int next = socket.getInputStream().read(); next >= 0; next = socket.getInputStream().read()) {
                        if (read.append((char) next).indexOf("\r\n\r\n") >= 0) {
                            requests.add(read.toString());
                            var answer = answers.take();
                            if (answer.isEmpty()) {
                                break;
                            }
                            socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
                            read.setLength(0);
                            if (isHangingUp) {
                                break;
                            }
                        }
                    }
                } catch (IOException | InterruptedException gone) {
                    // The next one comes, or the test is over.
                }
                closed.add("one");
            }
        });
        serving.setDaemon(true);
        serving.start();
    }

    @AfterEach
    void end() throws IOException {
        connection.close();
        server.close();
    }

    /** A proxy may choose its certificate by that name. The JDK by itself sends only names with a dot. */
    @Test
    void aHandshakeNamesAHostWithoutADot() throws Exception {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var secure = new HttpConnection(
                        URI.create("https://localhost:" + proxy.getLocalPort()), Optional.empty(), WITHIN)) {
            var sent = new FutureTask<>(() -> secure.send(new Request("GET", "/", Map.of(), ""), WITHIN));
            new Thread(sent).start();

            try (var socket = proxy.accept()) {
                var record = new DataInputStream(socket.getInputStream());
                record.skipNBytes(3); // its type and version
                var hello = record.readNBytes(record.readUnsignedShort());
                assertThat(new String(hello, StandardCharsets.ISO_8859_1)).contains("localhost");
            }
        }
    }

    private Answer get(String answer) throws IOException {
        return send(answer, new Request("GET", "/", Map.of(), ""));
    }

    private Answer send(String answer, Request request) throws IOException {
        answers.add(answer);
        return connection.send(request, WITHIN);
    }

    private static void assertAnswer(Answer answer, int status, String text) {
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.text()).isEqualTo(text);
    }

    /** A backup's copies once took so much memory that the system ended the voter in the same container. */
    @Test
    void aLargeBodyIsInMemoryOnceAndAClaimedLengthCostsLittle() throws IOException {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var body = "0123456789".repeat(2_000_000);
        var whole = "HTTP/1.1 200 \r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n" + body;
        isHangingUp = true;
        assertThatIOException().isThrownBy(() -> get("")); // loads the classes
        long before = threads.getCurrentThreadAllocatedBytes();

        var answer = get(whole);
        assertThatIOException().isThrownBy(() -> get("HTTP/1.1 200 \r\nContent-Length: 2000000000\r\n\r\nshort"));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(body.length() * 3L / 2);
        assertThat(answer.text().equals(body)).isTrue();
    }

    @Test
    void oneConnectionServesAllRequests() throws IOException {
        assertAnswer(get("HTTP/1.1 200 \r\ncontent-length: 3\r\n\r\n\u00e9!"), 200, "\u00e9!");
        assertAnswer(get("HTTP/1.1 204 No Content\r\n\r\n"), 204, "");
        var chunks = "3\r\nabc\r\nB;x=y\r\n01234567890\r\n0\r\n\r\n";
        assertAnswer(get("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks), 200, "abc01234567890");
        var large = "x".repeat(20_000);
        assertAnswer(get("HTTP/1.1 200 OK\r\nContent-Length: 20000\r\n\r\n" + large), 200, large);
        assertThat(accepted).hasSize(1);
    }

    /** Synod sends no such answer, but a proxy may. */
    @Test
    void aBodyWithoutALengthEndsWithTheConnection() throws IOException {
        isHangingUp = true;
        var large = "x".repeat(20_000);

        assertAnswer(get("HTTP/1.0 200 OK\r\n\r\n" + large), 200, large);
        assertAnswer(get("HTTP/1.0 200 OK\r\n\r\n"), 200, "");
        assertThat(accepted).hasSize(2);
    }

    /** The server of this test reads the body as the begin of the next request. */
    @Test
    void aBodyFollowsItsHeaderAndItsLengthIsInBytes() throws IOException {
        send("HTTP/1.1 204 \r\n\r\n", new Request("POST", "/", Map.of(), "{\"to\":\"Zo\u00eb\"}"));
        get("HTTP/1.1 204 \r\n\r\n");

        assertThat(requests.remove()).startsWith("POST / HTTP/1.1\r\n").endsWith("Content-Length: 13\r\n\r\n");
        assertThat(requests.remove()).startsWith("{\"to\":\"Zo\u00c3\u00ab\"}GET / HTTP/1.1\r\n");
    }

    @Test
    void aHeaderCannotEndItself() throws IOException {
        send("HTTP/1.1 204 \r\n\r\n", new Request("GET", "/", Map.of("Idempotency-Key", "k1"), ""));
        assertThat(requests.remove()).contains("\r\nIdempotency-Key: k1\r\n");

        assertThatThrownBy(() -> new Request("GET", "/", Map.of("Idempotency-Key", "secret\r\nX: 1"), ""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Idempotency-Key")
                .hasMessageNotContaining("secret");
    }

    /** Two idempotency keys that differ must arrive as two. */
    @Test
    void aHeaderIsWrittenInUtf8() throws IOException {
        send("HTTP/1.1 204 \r\n\r\n", new Request("GET", "/", Map.of("Idempotency-Key", "\u65e5"), ""));

        assertThat(requests.remove()).contains("Idempotency-Key: \u00e6\u0097\u00a5\r\n");
    }

    /** Else nobody could say whether the server carried it out. */
    @Test
    void aRequestIsNotSentOnAConnectionThatTheServerHasClosed() throws Exception {
        isHangingUp = true;
        get("HTTP/1.1 204 \r\n\r\n");
        closed.take();

        assertAnswer(get("HTTP/1.1 204 \r\n\r\n"), 204, "");
        assertThat(accepted).hasSize(2);
    }

    @Test
    void anInterruptEndsTheWait() throws InterruptedException {
        var failure = new LinkedBlockingQueue<IOException>();
        var client = new Thread(() -> {
            try {
                connection.send(new Request("GET", "/", Map.of(), ""), WITHIN);
            } catch (IOException ended) {
                failure.add(ended);
            }
        });
        client.start();
        requests.take();
        client.interrupt();

        assertThat(failure.take()).isNotInstanceOf(HttpConnection.NotConnectedException.class);
        answers.add("");
    }

    @Test
    void aRequestThatWasNotSentIsToldApart() throws IOException {
        URI nobody;
        try (var gone = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            nobody = URI.create("http://127.0.0.1:" + gone.getLocalPort());
        }
        try (var refused = new HttpConnection(nobody, Optional.empty(), WITHIN)) {
            assertThatThrownBy(() -> refused.send(new Request("GET", "/", Map.of(), ""), WITHIN))
                    .isInstanceOf(HttpConnection.NotConnectedException.class);
        }
    }

    @Test
    void aConnectionThatTheServerClosesIsReplaced() throws IOException {
        get("HTTP/1.1 503 \r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        get("HTTP/1.1 204 \r\n\r\n");
        assertThatThrownBy(() -> get("")).isInstanceOf(IOException.class).hasMessage("the connection was lost");

        assertThat(get("HTTP/1.1 204 \r\n\r\n").status()).isEqualTo(204);
        assertThat(accepted).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSH-2.0\r\n", "HTTP/1.1 abc\r\n", "HTTP/1.1 200 \r\nContent-Length: many\r\n\r\n"})
    void whatIsNoAnswerIsNotRepeated(String text) {
        assertThatThrownBy(() -> get(text)).hasMessage("something other than Synod answered");
    }

    /** Synod answers the first bytes of TLS at once, as a request that is not valid. */
    @Test
    void httpsOnAPortWithoutTlsNamesTheRemedy() throws IOException {
        try (var plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> refuseOne(plain)).start();
            var url = URI.create("https://127.0.0.1:" + plain.getLocalPort());
            try (var secure = new HttpConnection(url, Optional.empty(), WITHIN)) {
                assertThatThrownBy(() -> secure.send(new Request("GET", "/", Map.of(), ""), WITHIN))
                        .isInstanceOf(HttpConnection.NotConnectedException.class)
                        .hasMessageContaining("If this port has no TLS, use http://");
            }
        }
    }

    /** The system accepts connections for a frozen process. */
    @Test
    void aHandshakeWithoutAnAnswerIsATimeout() throws IOException {
        assertThatAHandshakeTimesOut();
    }

    private static void assertThatAHandshakeTimesOut() throws IOException {
        try (var frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var url = URI.create("https://127.0.0.1:" + frozen.getLocalPort());
            try (var secure = new HttpConnection(url, Optional.empty(), Duration.ofSeconds(1))) {
                assertThatThrownBy(() -> secure.send(new Request("GET", "/", Map.of(), ""), WITHIN))
                        .isInstanceOf(HttpConnection.NotConnectedException.class)
                        .hasCauseInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    /** An application may block all threads of that pool, and its keep-alives must still go to another node. */
    @Test
    @Timeout(20)
    void thatTimeoutNeedsNoThreadOfTheCommonPool() throws IOException {
        var done = new Semaphore(0);
        int threads = ForkJoinPool.getCommonPoolParallelism() + 2;
        IntStream.range(0, threads).forEach(any -> ForkJoinPool.commonPool().execute(done::acquireUninterruptibly));
        try {
            assertThatAHandshakeTimesOut();
        } finally {
            done.release(threads);
        }
    }

    private static void refuseOne(ServerSocket plain) {
        try (var socket = plain.accept()) {
            socket.getOutputStream().write("HTTP/1.1 400 \r\n\r\n".getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().readAllBytes();
        } catch (IOException gone) {
            // The client has given up.
        }
    }

    @Test
    void onceClosedItStaysClosed() {
        connection.close();

        assertThatThrownBy(() -> get("HTTP/1.1 204 \r\n\r\n")).isInstanceOf(IOException.class);
        assertThat(accepted).isEmpty();
    }

    /** The line ends before, at and after the end of the buffer. */
    @Test
    void readsAHeaderThatIsLongerThanItsBuffer() throws IOException {
        for (int length = 8_165; length < 8_175; length++) {
            var value = "x".repeat(length);
            var answer = get("HTTP/1.1 200 \r\nLong: " + value + "\r\nContent-Length: 2\r\n\r\n{}");

            assertThat(answer.header("long")).contains(value);
            assertAnswer(answer, 200, "{}");
        }
    }
}

package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.regex.Pattern;

/** A connection on which a test decides when each byte is sent. */
class PlainConnection implements AutoCloseable {

    private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

    final Socket socket;

    PlainConnection() {
        this(new Socket());
    }

    PlainConnection(Socket socket) {
        this.socket = socket;
    }

    static PlainConnection to(int port) {
        var connection = new PlainConnection();
        connection.connect(port, Duration.ofSeconds(10));
        return connection;
    }

    void connect(int port, Duration patience) {
        try {
            socket.setReceiveBufferSize(4 << 10);
            socket.connect(new InetSocketAddress("localhost", port));
            socket.setSoTimeout((int) patience.toMillis());
            socket.setTcpNoDelay(true);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    String ask(String request) {
        send(request);
        return answer();
    }

    void send(String text) {
        try {
            socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    String answer() {
        var head = new StringBuilder(upTo("\r\n\r\n"));
        var length = LENGTH.matcher(head);
        if (head.indexOf("chunked") < 0) {
            return head + read(length.find() ? Integer.parseInt(length.group(1)) : 0);
        }
        for (int size = 1; size > 0; upTo("\r\n")) {
            size = Integer.parseInt(upTo("\r\n").strip(), 16);
            head.append(read(size));
        }
        return head.toString();
    }

    String upTo(String end) {
        var text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            text.append(read(1));
        }
        return text.toString();
    }

    private String read(int bytes) {
        try {
            byte[] read = socket.getInputStream().readNBytes(bytes);
            assertThat(read.length).as("bytes before the end of the connection").isEqualTo(bytes);
            return new String(read, ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

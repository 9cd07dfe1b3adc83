package dev.synod.server.rest.connection;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import org.apache.tomcat.util.http.FastHttpDateFormat;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link DirectRequest}. It has what endpoints use of the servlet API; everything else fails.
 *
 * <p>A small answer is written at once when it is complete, and a larger one in chunks.
 */
final class DirectResponse extends HttpServletResponseWrapper {

    private static final HttpServletResponse UNSUPPORTED = UnsupportedApi.of(HttpServletResponse.class);

    private static final int CHUNK = 16 << 10;

    private final SocketWrapperBase<?> socket;
    private final LargeBuffers largeBuffers;
    private final Consumer<DirectResponse> beforeHead;

    /** Each line has a line break before it and after it. */
    private final StringBuilder header = new StringBuilder(300).append("\r\n");

    private final Body body = new Body();
    private int status = SC_OK;
    private boolean isChunked;
    private boolean mayBlock = true;

    /** @param beforeHead may add the last headers */
    DirectResponse(SocketWrapperBase<?> socket, LargeBuffers largeBuffers, Consumer<DirectResponse> beforeHead) {
        super(UNSUPPORTED);
        this.socket = socket;
        this.largeBuffers = largeBuffers;
        this.beforeHead = beforeHead;
    }

    @Override
    public void setStatus(int code) {
        status = code;
    }

    @Override
    public int getStatus() {
        return status;
    }

    /** Adds a header; no endpoint sets one twice. */
    @Override
    public void setHeader(String name, String value) {
        header.append(name).append(": ").append(value).append("\r\n");
    }

    @Override
    public void addHeader(String name, String value) {
        setHeader(name, value);
    }

    /** The name must be written as when the header was set. */
    @Override
    public @Nullable String getHeader(String name) {
        String start = "\r\n" + name + ": ";
        int line = header.indexOf(start);
        return line < 0 ? null : header.substring(line + start.length(), header.indexOf("\r\n", line + 2));
    }

    @Override
    public boolean containsHeader(String name) {
        return getHeader(name) != null;
    }

    @Override
    public void setContentType(String type) {
        setHeader("Content-Type", type);
    }

    /** Does nothing: the length is that of the body. */
    @Override
    public void setContentLength(int length) {}

    @Override
    public ServletOutputStream getOutputStream() {
        return body;
    }

    /** From now on, what the client does not take at once stays in memory. Only for small answers. */
    void neverBlock() {
        mayBlock = false;
    }

    /** Writes what is left of the answer. Returns false if some of it has stayed in memory. */
    boolean end() throws IOException {
        if (isChunked) {
            body.writeChunk();
            write(new byte[] {'0', '\r', '\n', '\r', '\n'});
        } else {
            if (status != SC_NO_CONTENT) {
                setHeader("Content-Length", Integer.toString(body.size));
            }
            byte[] head = head();
            byte[] all = Arrays.copyOf(head, head.length + body.size);
            System.arraycopy(body.bytes, 0, all, head.length, body.size);
            write(all);
        }
        return !socket.flush(mayBlock);
    }

    private byte[] head() {
        beforeHead.accept(this);
        if (status == SC_SERVICE_UNAVAILABLE) {
            // Behind an address that several nodes share, the client's next connection may reach a better one.
            setHeader("Connection", "close");
        }
        return ("HTTP/1.1 " + status + " " + header + "Date: " + FastHttpDateFormat.getCurrentDate() + "\r\n\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private void write(byte[] bytes) throws IOException {
        write(bytes, bytes.length);
    }

    private void write(byte[] bytes, int length) throws IOException {
        if (length > WatchedProtocol.SOCKET_BUFFER) {
            largeBuffers.enlarge(socket);
        }
        socket.write(mayBlock, bytes, 0, length);
    }

    private final class Body extends ServletOutputStream {

        private byte[] bytes = new byte[512];
        private int size;

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            if (size + length > CHUNK && size > 0) {
                writeChunk();
            }
            if (size + length > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + length));
            }
            System.arraycopy(from, offset, bytes, size, length);
            size += length;
        }

        private void writeChunk() throws IOException {
            if (!isChunked) {
                isChunked = true;
                setHeader("Transfer-Encoding", "chunked");
                DirectResponse.this.write(head());
            }
            if (size > 0) {
                DirectResponse.this.write((Integer.toHexString(size) + "\r\n").getBytes(StandardCharsets.US_ASCII));
                DirectResponse.this.write(bytes, size);
                DirectResponse.this.write(new byte[] {'\r', '\n'});
                size = 0;
            }
        }

        /** Does nothing: the answer is written when it is complete. */
        @Override
        public void flush() {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new IllegalStateException("no asynchronous answer");
        }
    }
}

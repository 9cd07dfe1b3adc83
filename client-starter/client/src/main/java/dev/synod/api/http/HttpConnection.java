package dev.synod.api.http;

import dev.synod.api.host.HostAddresses;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/**
 * One HTTP/1.1 connection that stays open, for one request at a time. The JDK's HTTP client needs more processor time
 * for a request than an instance of Synod does, and longer to start than all the rest of a verb.
 *
 * <p>Errors: {@link IOException} if no whole answer came in time, or the calling thread was interrupted. The next
 * request connects again.
 */
public final class HttpConnection implements Closeable {

    /** A body gets room for so many bytes before they have arrived. */
    private static final int SMALL = 8 << 10;

    private final URI url;
    private final Optional<SSLContext> trust;
    private final Duration toConnect;
    private final byte[] buffer = new byte[8_192];
    private final StringBuilder line = new StringBuilder();
    private final Watchdog watchdog = new Watchdog(this::disconnect);
    private volatile Socket socket = new Socket();
    private volatile Optional<SocketChannel> channel = Optional.empty();
    private volatile boolean isOver;
    private int next;
    private int end;

    /**
     * Connects at the first request.
     *
     * @param url scheme, host and port; its path is ignored
     * @param trust verifies the certificates of https; empty for Java's default
     * @param toConnect how long it may take to connect
     */
    public HttpConnection(URI url, Optional<SSLContext> trust, Duration toConnect) {
        this.url = url;
        this.trust = trust;
        this.toConnect = toConnect;
    }

    /**
     * A request.
     *
     * @param path with its query, encoded
     * @param headers besides those for host, type and length
     * @param json the body; empty for a request without one
     */
    public record Request(String method, String path, Map<String, String> headers, String json) {

        /** @throws IllegalArgumentException if a header has control characters. The message does not quote it */
        public Request {
            headers.forEach((name, value) -> {
                if (value.chars().anyMatch(Character::isISOControl)) {
                    throw new IllegalArgumentException("the header " + name + " must not have control characters");
                }
            });
        }
    }

    /**
     * What a server answered.
     *
     * @param headers values by their names in lower case
     * @param body not copied; nobody may change it
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares these records
    public record Answer(int status, Map<String, String> headers, byte[] body) {

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }
    }

    /** Returns the message for an answer with this status that is not Synod's. It names the usual causes. */
    public static String notSynods(URI url, int status) {
        boolean mayNeedTls = status == 400 && "http".equalsIgnoreCase(url.getScheme());
        var remedy = switch (status) {
            case 413 -> "let the proxy accept larger requests";
            case 502, 503 -> "check that the proxy can reach a node";
            case 504 -> "check that the proxy can reach a node, and waits longer than 40 s for an answer";
            default -> "look for a proxy that answers itself or removes the header Synod-Position";
        };
        return url + " answered " + status + ", but not as Synod does: " + remedy
                + (mayNeedTls ? ". If this port has TLS, use https://" : "");
    }

    /** The failure to connect: the request was not sent. */
    public static final class NotConnectedException extends IOException {

        private static final long serialVersionUID = 1L;

        private final IOException reason;

        private NotConnectedException(IOException reason) {
            super(reason);
            this.reason = reason;
        }

        /** What went wrong. */
        public IOException reason() {
            return reason;
        }
    }

    /**
     * Sends a request, and waits for its whole answer.
     *
     * @throws NotConnectedException if it was not sent
     * @throws IOException if its outcome is unknown
     */
    public Answer send(Request request, Duration within) throws IOException {
        return send(request, within, () -> {});
    }

    /** As {@link #send(Request, Duration)}, and runs {@code connected} as soon as the connection is open. */
    public Answer send(Request request, Duration within, Runnable connected) throws IOException {
        long deadline = System.nanoTime() + within.toNanos();
        byte[] message = message(request);
        boolean isWhole = false;
        try {
            connect(deadline);
            connected.run();
            var answer = watchdog.run(deadline, () -> {
                socket.getOutputStream().write(message);
                return answer();
            });
            isWhole = true;
            return answer;
        } catch (IllegalArgumentException | IndexOutOfBoundsException notHttp) {
            throw new IOException("something other than Synod answered");
        } finally {
            if (!isWhole) {
                disconnect();
            }
        }
    }

    private byte[] message(Request request) {
        byte[] body = request.json().getBytes(StandardCharsets.UTF_8);
        var header = new StringBuilder(256)
                .append(request.method()).append(' ').append(request.path()).append(" HTTP/1.1\r\nHost: ")
                .append(url.getRawAuthority()).append("\r\n");
        request.headers().forEach((name, value) -> header.append(name).append(": ").append(value).append("\r\n"));
        if (body.length > 0) {
            header.append("Content-Type: application/json\r\n");
        }
        if (body.length > 0 || !request.method().equals("GET")) {
            header.append("Content-Length: ").append(body.length).append("\r\n");
        }
        var message = new ByteArrayOutputStream(header.length() + 2 + body.length);
        message.writeBytes(header.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        message.writeBytes(body);
        return message.toByteArray();
    }

    /** Connects, unless the connection of the last request is still open. */
    private void connect(long deadline) throws IOException {
        if (isOpen()) {
            return;
        }
        disconnect();
        try {
            connectAgain(deadline);
        } catch (IOException failed) {
            throw new NotConnectedException(failed);
        }
    }

    /**
     * Whether the server keeps the connection open. If a request were sent on a closed one, nobody could say whether
     * the server carried it out.
     */
    private boolean isOpen() {
        if (channel.isEmpty() || socket.isClosed() || next != end) {
            return false;
        }
        try {
            var peeked = channel.get();
            peeked.configureBlocking(false);
            boolean isSilent = peeked.read(ByteBuffer.allocate(1)) == 0;
            peeked.configureBlocking(true);
            return isSilent;
        } catch (IOException lost) {
            return false;
        }
    }

    private void connectAgain(long deadline) throws IOException {
        long by = Math.min(deadline, System.nanoTime() + toConnect.toNanos());
        boolean isSecure = url.getScheme().equalsIgnoreCase("https");
        int port = url.getPort() >= 0 ? url.getPort() : isSecure ? 443 : 80;
        connectToAny(addresses(millisUntil(by)), port, by);
        socket.setTcpNoDelay(true);
        if (isSecure) {
            socket = watchdog.run(by, () -> secure(port));
        }
    }

    /** Tries the addresses in order. Each leaves half of the time to the others. Throws the first one's failure. */
    private void connectToAny(List<InetAddress> addresses, int port, long by) throws IOException {
        var others = addresses.subList(1, addresses.size());
        var opened = SocketChannel.open(); // only the sockets of channels heed an interrupt
        channel = Optional.of(opened);
        socket = opened.socket();
        next = end;
        if (isOver) {
            throw new EOFException("closed");
        }
        int millis = millisUntil(by);
        try {
            socket.connect(new InetSocketAddress(addresses.get(0), port), others.isEmpty() ? millis : millis / 2 + 1);
        } catch (IOException failed) {
            if (others.isEmpty()) {
                throw failed;
            }
            disconnect();
            try {
                connectToAny(others, port, by);
            } catch (IOException failedToo) {
                failed.addSuppressed(failedToo);
                throw failed;
            }
        }
    }

    private Socket secure(int port) throws IOException {
        var secured = (SSLSocket) trusted().getSocketFactory().createSocket(socket, url.getHost(), port, true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // else any trusted certificate would do
        if (url.getHost().matches("[^.:]+")) { // the JDK sends only names with a dot
            parameters.setServerNames(List.of(new SNIHostName(url.getHost())));
        }
        secured.setSSLParameters(parameters);
        try {
            secured.startHandshake();
            return secured;
        } catch (SSLException failed) {
            if (failed instanceof SSLHandshakeException || failed.getCause() instanceof IOException) {
                throw failed;
            }
            throw new SSLException(
                    "the TLS handshake failed: " + failed.getMessage() + ". If this port has no TLS, use http://");
        }
    }

    private List<InetAddress> addresses(int millis) throws IOException {
        var host = String.valueOf(url.getHost());
        if (host.equals("localhost")) { // a sidecar, for which no name service is asked
            return List.of(InetAddress.getAllByName(host));
        }
        try {
            var found = HostAddresses.OF_THIS_PROCESS.find(host).get(millis, TimeUnit.MILLISECONDS);
            if (found.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return found;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted");
        } catch (TimeoutException | ExecutionException late) {
            throw new SocketTimeoutException("the name service did not answer in time");
        }
    }

    private SSLContext trusted() throws IOException {
        try {
            return trust.isPresent() ? trust.get() : SSLContext.getDefault();
        } catch (NoSuchAlgorithmException unreadable) {
            throw new SSLException("the certificates of this Java cannot be read: " + unreadable.getMessage());
        }
    }

    private static int millisUntil(long nanos) throws SocketTimeoutException {
        long left = nanos - System.nanoTime();
        if (left <= 0) {
            throw new SocketTimeoutException("no answer in time");
        }
        return (int) Math.max(1, Math.min(left / 1_000_000, Integer.MAX_VALUE));
    }

    private Answer answer() throws IOException {
        int status;
        var fields = new HashMap<String, String>();
        do {
            status = Integer.parseInt(line(), 9, 12, 10);
            fields.clear();
            for (var header = line(); !header.isEmpty(); header = line()) {
                int colon = header.indexOf(':');
                fields.put(header.substring(0, colon).toLowerCase(Locale.ROOT), header.substring(colon + 1).strip());
            }
        } while (status < 200); // the answer follows
        byte[] body;
        if (fields.containsKey("transfer-encoding")) {
            body = readChunks();
        } else if (fields.containsKey("content-length")) {
            body = readBytes(Integer.parseInt(fields.getOrDefault("content-length", "0")));
        } else { // Synod always says how long a body is, but a proxy need not
            body = status == 204 || status == 304 ? new byte[0] : readRest();
        }
        if (fields.getOrDefault("connection", "").endsWith("close")) {
            disconnect();
        }
        return new Answer(status, fields, body);
    }

    private byte[] readChunks() throws IOException {
        var body = new ByteArrayOutputStream();
        int size;
        do {
            size = Integer.parseInt(line().split(";", 2)[0].strip(), 16);
            body.writeBytes(readBytes(size));
            line(); // ends the chunk; the last one has no trailers, since the request allowed none
        } while (size > 0);
        return body.toByteArray();
    }

    private byte[] readRest() throws IOException {
        var body = new ByteArrayOutputStream();
        while (hasMore()) {
            body.writeBytes(readBytes(end - next));
        }
        disconnect();
        return body.toByteArray();
    }

    /** The array grows in few steps, since a backup is large. But it does grow, since the size may be a lie. */
    private byte[] readBytes(int size) throws IOException {
        var bytes = new byte[Math.max(0, Math.min(size, SMALL))];
        for (int got = 0; got < size; ) {
            fill();
            if (got == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(size, 100L * got));
            }
            int part = Math.min(bytes.length - got, end - next);
            System.arraycopy(buffer, next, bytes, got, part);
            next += part;
            got += part;
        }
        return bytes;
    }

    private String line() throws IOException {
        line.setLength(0);
        do {
            fill();
            int from = next;
            while (next < end && buffer[next] != '\n') {
                next++;
            }
            line.append(new String(buffer, from, next - from, StandardCharsets.ISO_8859_1));
        } while (next == end);
        next++;
        return line.toString().stripTrailing();
    }

    private void fill() throws IOException {
        if (!hasMore()) {
            throw new EOFException("the connection was lost");
        }
    }

    /** Waits for more bytes if all are read. Returns false if the server has closed the connection. */
    private boolean hasMore() throws IOException {
        if (next == end) {
            next = 0;
            end = 0;
            end = Math.max(0, socket.getInputStream().read(buffer));
        }
        return next < end;
    }

    /** Closes the connection for good. Any thread may call this, to end a request that waits. */
    @Override
    public void close() {
        isOver = true;
        disconnect();
    }

    /** Closes the channel, not the socket: with TLS, that could wait for a thread that writes. */
    private void disconnect() {
        try {
            if (channel.isPresent()) {
                channel.get().close();
            }
        } catch (IOException unsent) {
            // Nobody waits for an answer any more.
        }
    }
}

package dev.synod.client.internal.http;

import dev.synod.api.internal.host.HostAddresses;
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
import java.nio.charset.CodingErrorAction;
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
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.ModalCloseable;

/**
 * One HTTP/1.1 connection that stays open, for one request at a time. Apache HttpCore writes and reads the messages.
 * This class gives it a socket that heeds an interrupt and one time limit for the whole answer, which HttpCore's own
 * requester lacks, and tells whether a request may have been sent.
 *
 * <p>Errors: {@link IOException} if no whole answer came in time, or the calling thread was interrupted. The next
 * request connects again.
 */
public final class HttpConnection implements ModalCloseable {

    /** A body gets room for so many bytes before they have arrived. */
    private static final int SMALL = 8 << 10;

    private static final int LARGEST = Integer.MAX_VALUE - 8;

    /** A request of up to one buffer leaves in one packet. */
    private static final Http1Config LIMITS =
            Http1Config.custom().setBufferSize(SMALL).setChunkSizeHint(SMALL).setMaxLineLength(1 << 20).build();

    private static final HttpRequestExecutor EXECUTOR = new HttpRequestExecutor();

    private final URI url;
    private final Optional<SSLContext> trust;
    private final Duration toConnect;
    private final AddressOrder order;
    private final Watchdog watchdog = new Watchdog(this::disconnect);
    private volatile Socket socket = new Socket();
    private volatile Optional<SocketChannel> channel = Optional.empty();
    private volatile boolean isOver;
    private volatile Optional<InetAddress> peer = Optional.empty();
    private volatile long answeredAt = System.nanoTime();
    private DefaultBHttpClientConnection http = messages();

    /**
     * Connects at the first request.
     *
     * @param url scheme, host and port; its path is ignored
     * @param trust verifies the certificates of https; empty for Java's default
     * @param toConnect how long it may take to connect
     */
    public HttpConnection(URI url, Optional<SSLContext> trust, Duration toConnect) {
        this(url, trust, toConnect, new AddressOrder());
    }

    /** @param order is shared by the connections to one host */
    public HttpConnection(URI url, Optional<SSLContext> trust, Duration toConnect, AddressOrder order) {
        this.url = url;
        this.order = order;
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
        var message = message(request);
        boolean isWhole = false;
        try {
            connect(deadline);
            connected.run();
            var answer = watchdog.run(deadline, () -> exchange(message));
            answeredAt = System.nanoTime();
            isWhole = true;
            return answer;
        } finally {
            if (!isWhole) {
                disconnect();
            }
        }
    }

    /** The address that it has connected to last, or has tried to. */
    public Optional<InetAddress> peer() {
        return peer;
    }

    /** When its last answer came, as {@link System#nanoTime}. */
    public long answeredAt() {
        return answeredAt;
    }

    /** Without an encoder, HttpCore writes a question mark for most characters, and two keys could become one. */
    private static DefaultBHttpClientConnection messages() {
        var encoder = StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE);
        return new DefaultBHttpClientConnection(LIMITS, null, encoder);
    }

    private ClassicHttpRequest message(Request request) {
        var message = new BasicClassicHttpRequest(request.method(), null, null, request.path());
        message.addHeader(HttpHeaders.HOST, url.getRawAuthority());
        request.headers().forEach(message::addHeader);
        byte[] body = request.json().getBytes(StandardCharsets.UTF_8);
        if (body.length > 0) {
            message.addHeader(HttpHeaders.CONTENT_TYPE, "application/json");
            message.setEntity(new ByteArrayEntity(body, null));
        }
        if (body.length > 0 || !request.method().equals("GET")) {
            message.addHeader(HttpHeaders.CONTENT_LENGTH, body.length);
        }
        return message;
    }

    /** Drops HttpCore's failures: they quote the answer, in which a wrong server may send back the token. */
    private Answer exchange(ClassicHttpRequest message) throws IOException {
        var context = HttpCoreContext.create();
        try {
            var response = EXECUTOR.execute(message, http, context);
            var headers = new HashMap<String, String>();
            for (var header : response.getHeaders()) {
                var name = header.getName().toLowerCase(Locale.ROOT);
                // Each cookie has a header of its own, and gets a line.
                headers.merge(
                        name, header.getValue(), (one, two) -> name.equals("set-cookie") ? one + "\n" + two : two);
            }
            var entity = response.getEntity();
            var answer = new Answer(response.getCode(), headers, entity == null ? new byte[0] : body(entity));
            if (!EXECUTOR.keepAlive(message, response, http, context)) {
                disconnect();
            }
            return answer;
        } catch (NoHttpResponseException | ConnectionClosedException | TruncatedChunkException lost) {
            throw new EOFException("the connection was lost");
        } catch (HttpException | MalformedChunkCodingException | MessageConstraintException notHttp) {
            throw new IOException("something other than Synod answered");
        }
    }

    /** The array grows in few steps, since a backup is large. But it does grow, since the length may be a lie. */
    private static byte[] body(HttpEntity entity) throws IOException {
        var content = entity.getContent();
        long length = entity.getContentLength();
        if (length < 0) {
            return content.readAllBytes();
        }
        var bytes = new byte[0];
        while (bytes.length < length) {
            int got = bytes.length;
            bytes = Arrays.copyOf(bytes, (int) Math.min(length, Math.max(SMALL, Math.min(100L * got, LARGEST))));
            if (content.readNBytes(bytes, got, bytes.length - got) == 0) {
                throw new IOException("the answer is too large");
            }
        }
        return bytes;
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
        if (channel.isEmpty() || socket.isClosed()) {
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
        connectToAny(order.sorted(addresses(millisUntil(by))), port, by);
        socket.setTcpNoDelay(true);
        if (isSecure) {
            socket = watchdog.run(by, () -> secure(port));
        }
        http = messages();
        http.bind(socket);
    }

    /** Tries the addresses in order. Each leaves half of the time to the others. Throws the first one's failure. */
    private void connectToAny(List<InetAddress> addresses, int port, long by) throws IOException {
        var others = addresses.subList(1, addresses.size());
        var opened = SocketChannel.open(); // only the sockets of channels heed an interrupt
        channel = Optional.of(opened);
        socket = opened.socket();
        peer = Optional.of(addresses.get(0));
        if (isOver) {
            throw new EOFException("closed");
        }
        int millis = millisUntil(by);
        try {
            socket.connect(new InetSocketAddress(addresses.get(0), port), others.isEmpty() ? millis : millis / 2 + 1);
        } catch (IOException failed) {
            order.avoid(addresses.get(0));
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

    /** Closes the connection for good. Any thread may call this, to end a request that waits. */
    @Override
    public void close() {
        isOver = true;
        disconnect();
    }

    @Override
    public void close(CloseMode mode) {
        close();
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

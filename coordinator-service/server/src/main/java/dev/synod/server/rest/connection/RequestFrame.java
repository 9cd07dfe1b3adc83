package dev.synod.server.rest.connection;

import dev.synod.server.rest.http.BodyLimit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.tomcat.util.http.parser.HttpParser;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether what a client has sent so far is worth a thread and its buffers: a whole request, or as much as a
 * small buffer holds. It finds a {@link DirectRequest} only if its lines are well-formed; Tomcat judges all others.
 */
final class RequestFrame {

    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");
    private static final String VERSION = " HTTP/1.1";

    /** The last chunk and perhaps trailers, or what is no chunk. */
    private static final Pattern END_OF_CHUNKS = Pattern.compile("\r?\n\r?\n|\\A[^0-9a-fA-F]");

    /** The first byte of a client that speaks TLS (RFC 8446, section 5.1). No header will follow; Tomcat refuses it. */
    private static final byte TLS_HANDSHAKE = 22;

    private static final int MOST_DIGITS = 9;

    /** Far fewer than Tomcat allows. */
    private static final int MOST_FIELDS = 32;

    private final ByteBuffer buffer;
    private final int room;
    private int at;
    private int fields;

    /** The end of the first line; 0 as long as it has not arrived. */
    private int firstLine;

    /** Whether the whole header has arrived. */
    private boolean isWhole;

    /** Whether each line is a name, a colon and a visible value, and a length is told once and in the usual way. */
    private boolean isPlain = true;

    private boolean isChunked;
    private boolean isExpecting;

    /** What {@code Content-Length} says; empty if there is none. */
    private @Nullable Integer length;

    private RequestFrame(ByteBuffer buffer, int room) {
        this.buffer = buffer;
        this.room = room;
        while (at < buffer.position() && isNewline(buffer.get(at))) {
            at++;
            isPlain = false;
        }
        while (!isWhole && readLine()) {
            // until nothing is left
        }
    }

    /** Reads a buffer that is filled up to its position. */
    static RequestFrame of(ByteBuffer buffer) {
        return new RequestFrame(buffer, buffer.limit());
    }

    /** Reads a socket's buffer. With TLS, most of that is for the next record. */
    static RequestFrame of(NioSocketWrapper socket) {
        var buffer = socket.getSocketBufferHandler().getReadBuffer();
        return ClientSockets.hasTls(socket) ? new RequestFrame(buffer, WatchedProtocol.SOCKET_BUFFER) : of(buffer);
    }

    /** Whether to serve the request now. */
    boolean isReady() {
        boolean isFull = buffer.position() >= room
                || (buffer.position() >= WatchedProtocol.SOCKET_BUFFER && !isOrdinarySoFar());
        if (isFull || (buffer.position() > 0 && buffer.get(0) == TLS_HANDSHAKE)) {
            return true;
        }
        if (!isWhole || isExpecting) { // a client that sends Expect waits for an answer
            return isWhole;
        }
        return isChunked
                ? END_OF_CHUNKS.matcher(text(at, buffer.position())).find()
                : length == null || buffer.position() - at >= length;
    }

    /** Such a request may wait in one of the {@link LargeBuffers}: many clients write header and body apart. */
    private boolean isOrdinarySoFar() {
        int body = length == null ? buffer.position() - at : length;
        return isWhole && isPlain && body <= DirectRequest.LARGEST_ORDINARY_BODY;
    }

    /**
     * Returns the request in the buffer. Empty unless it is exactly one whole request, after which the connection stays
     * open.
     */
    Optional<DirectRequest> request() {
        // If the length is told in any other way, only Tomcat may decide where the request ends.
        return isWhole && isPlain && !isExpecting ? body().flatMap(this::request) : Optional.empty();
    }

    /** Empty unless the rest of the buffer is exactly the body. */
    private Optional<byte[]> body() {
        int rest = buffer.position() - at;
        if (isChunked) {
            return ChunkedBody.read(buffer.slice(at, rest));
        }
        if (rest != (length == null ? 0 : length)) {
            return Optional.empty();
        }
        var body = new byte[rest];
        buffer.get(at, body);
        return Optional.of(body);
    }

    /**
     * Returns how many bytes of the body have not been read yet. It is 0 unless the request is as ordinary as {@link
     * #request} demands, and its body needs a place for large ones and is within the {@link BodyLimit}.
     */
    int missingBytes() {
        if (!isWhole || !isPlain || isExpecting || length == null) {
            return 0;
        }
        boolean isLarge = length > WatchedProtocol.SOCKET_BUFFER && length <= BodyLimit.BYTES;
        return isLarge && request(new byte[0]).isPresent() ? Math.max(0, length - (buffer.position() - at)) : 0;
    }

    private Optional<DirectRequest> request(byte[] body) {
        String line = text(0, firstLine - 2);
        int method = line.indexOf(' ');
        int path = line.length() - VERSION.length();
        if (!line.endsWith(VERSION) || method >= path || !METHODS.contains(line.substring(0, method))) {
            return Optional.empty();
        }
        String target = line.substring(method + 1, path);
        return target.indexOf(' ') >= 0
                ? Optional.empty()
                : Optional.of(new DirectRequest(line.substring(0, method), target, text(firstLine, at), body));
    }

    /** Reads the next line; false if it is not whole. */
    private boolean readLine() {
        int end = at;
        while (end < buffer.position() && buffer.get(end) != '\n') {
            end++;
        }
        if (end == buffer.position()) {
            return false;
        }
        int begin = at;
        at = end + 1;
        int last = end > begin && buffer.get(end - 1) == '\r' ? end - 1 : end;
        isPlain &= last < end;
        if (firstLine == 0) {
            firstLine = at;
        } else if (last == begin) {
            isWhole = true;
        } else {
            readField(begin, last);
        }
        return true;
    }

    private void readField(int begin, int end) {
        int colon = begin;
        while (colon < end && HttpParser.isToken(buffer.get(colon))) {
            colon++;
        }
        if (colon == begin || colon == end || buffer.get(colon) != ':') {
            isPlain = false;
            return;
        }
        isPlain &= ++fields <= MOST_FIELDS;
        for (int i = colon; i < end; i++) {
            isPlain &= buffer.get(i) >= ' ' && buffer.get(i) < 0x7f;
        }
        switch (colon - begin) {
            case 6 -> isExpecting |= isNamed("expect", begin);
            case 10 -> isPlain &= !(isNamed("connection", begin) && says("close", colon, end));
            case 14 -> {
                if (isNamed("content-length", begin)) {
                    readLength(colon + 1, end);
                }
            }
            case 17 -> {
                if (isNamed("transfer-encoding", begin)) {
                    isPlain &= !isLengthTold() && text(colon + 1, end).strip().equals("chunked");
                    isChunked |= says("chunked", colon, end);
                }
            }
            default -> {
                // no matter here
            }
        }
    }

    private void readLength(int begin, int end) {
        int digit = begin;
        while (digit < end && (buffer.get(digit) == ' ' || buffer.get(digit) == '\t')) {
            digit++;
        }
        int told = 0;
        boolean isNumber = digit < end && end - digit <= MOST_DIGITS;
        for (; isNumber && digit < end; digit++) {
            int value = buffer.get(digit) - '0';
            isNumber = value >= 0 && value <= 9;
            told = 10 * told + value;
        }
        isPlain &= isNumber && !isLengthTold();
        if (isNumber && length == null) {
            length = told;
        }
    }

    private boolean isLengthTold() {
        return isChunked || length != null;
    }

    private boolean isNamed(String name, int begin) {
        for (int i = 0; i < name.length(); i++) {
            if ((buffer.get(begin + i) | 0x20) != name.charAt(i)) { // letters in lower case; '-' has this bit
                return false;
            }
        }
        return true;
    }

    private boolean says(String word, int begin, int end) {
        return text(begin, end).toLowerCase(Locale.ROOT).contains(word);
    }

    private static boolean isNewline(byte one) {
        return one == '\r' || one == '\n';
    }

    private String text(int begin, int end) {
        var bytes = new byte[end - begin];
        buffer.get(begin, bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}

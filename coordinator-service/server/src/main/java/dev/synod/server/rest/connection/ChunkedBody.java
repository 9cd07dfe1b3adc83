package dev.synod.server.rest.connection;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Reads a body that comes in chunks (RFC 9112, section 7.1), as Spring's RestClient sends all JSON. */
final class ChunkedBody {

    /** Enough for any chunk that fits into a socket's buffer. */
    private static final int MOST_DIGITS = 4;

    private static final short CRLF = '\r' << 8 | '\n';

    private ChunkedBody() {}

    /**
     * Returns the content of the remaining bytes. Empty unless they are exactly one whole body in the plainest form,
     * without extensions and trailers.
     */
    static Optional<byte[]> read(ByteBuffer chunks) {
        var content = new byte[chunks.remaining()];
        int length = 0;
        int size;
        do {
            size = readSize(chunks);
            if (size < 0 || size > chunks.remaining()) {
                return Optional.empty();
            }
            chunks.get(content, length, size);
            length += size;
            if (!readLineEnd(chunks)) {
                return Optional.empty();
            }
        } while (size > 0);
        return chunks.hasRemaining() ? Optional.empty() : Optional.of(Arrays.copyOf(content, length));
    }

    /** Reads the line before a chunk; -1 if that is anything but a number. */
    private static int readSize(ByteBuffer chunks) {
        int size = 0;
        int digits = 0;
        while (digits < MOST_DIGITS && chunks.hasRemaining() && HexFormat.isHexDigit(chunks.get(chunks.position()))) {
            size = 16 * size + HexFormat.fromHexDigit(chunks.get());
            digits++;
        }
        return digits > 0 && readLineEnd(chunks) ? size : -1;
    }

    private static boolean readLineEnd(ByteBuffer chunks) {
        return chunks.remaining() >= Short.BYTES && chunks.getShort() == CRLF;
    }
}

package dev.synod.server.rest.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;

/**
 * Refuses the sequences that UTF-8 forbids and Jackson would read (RFC 3629, section 4): longer forms of a character,
 * and numbers beyond U+10FFFF. Jackson finds the other errors. One instance checks one text.
 */
final class Utf8Check {

    private int count;
    private int previous;
    private boolean isOtherEncoding;

    /** The check runs ahead of the parser. So the field that Jackson adds to this exception may be an earlier one. */
    static final class ForbiddenByteException extends StreamReadException {

        /** @param number 1 for the first byte of the text */
        ForbiddenByteException(int number) {
            super((JsonParser) null, "must be UTF-8, which forbids its byte number " + number);
        }
    }

    /** Checks the bytes while they are read. */
    static InputStream of(InputStream text) {
        var check = new Utf8Check();
        return new FilterInputStream(text) {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int from, int most) throws IOException {
                int length = in.read(target, from, most);
                check.next(target, from, length);
                return length;
            }
        };
    }

    /** @throws ForbiddenByteException if these bytes, after the earlier ones, have a forbidden sequence */
    void next(byte[] bytes, int from, int length) {
        for (int at = from; at < from + length && !isOtherEncoding; at++) {
            int current = Byte.toUnsignedInt(bytes[at]);
            if (count < 2 && beginsOtherEncoding(current)) {
                isOtherEncoding = true;
            } else if (current >= 0x80 && isForbidden(current)) {
                throw new ForbiddenByteException(count + 1);
            }
            previous = current;
            count++;
        }
    }

    /** By these bytes, Jackson tells UTF-16 and UTF-32, in which Windows PowerShell writes files. */
    private boolean beginsOtherEncoding(int current) {
        return current == 0 || (count == 0 && current >= 0xFE);
    }

    private boolean isForbidden(int current) {
        return switch (previous) {
            case 0xE0 -> current < 0xA0 || current > 0xBF;
            case 0xF0 -> current < 0x90 || current > 0xBF;
            case 0xF4 -> current > 0x8F;
            default -> current == 0xC0 || current == 0xC1 || current > 0xF4;
        };
    }
}

package dev.synod.server.transport.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.Optional;

/** Reads received parcels or welcomes. Returns an empty result for invalid bytes, so that the stream goes on. */
public final class WireReader<M extends MessageLite> {

    private final Parser<M> parser;

    public WireReader(Parser<M> parser) {
        this.parser = parser;
    }

    public Optional<M> parse(byte[] frame) {
        try {
            // The bytes are never changed, so the payloads need not be copied.
            CodedInputStream bytes = UnsafeByteOperations.unsafeWrap(frame).newCodedInput();
            bytes.enableAliasing(true);
            return Optional.of(parser.parseFrom(bytes));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

package dev.synod.server.transport.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.synod.server.transport.v1.Wire;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads received parcels or welcomes. Returns an empty result for invalid bytes, so that the stream goes on.
 *
 * <p>A field of two bytes can take a hundred in memory. So it counts the fields of a large frame before it parses it.
 */
public final class WireReader<M extends MessageLite> {

    public static final WireReader<Wire.Parcel> PARCELS =
            new WireReader<>(Wire.Parcel.parser(), Wire.Parcel::getDescriptor);

    public static final WireReader<Wire.Welcome> WELCOMES =
            new WireReader<>(Wire.Welcome.parser(), Wire.Welcome::getDescriptor);

    /** The largest message of a node renews 40,000 sessions, with three fields each. */
    private static final int MOST_FIELDS = 125_000;

    /** The deepest message of a node has five levels. */
    private static final int MOST_DEPTH = 10;

    private final Parser<M> parser;
    private final Supplier<Descriptor> type;

    private WireReader(Parser<M> parser, Supplier<Descriptor> type) {
        this.parser = parser;
        this.type = type;
    }

    /**
     * Builds the schema by which fields are counted, on a thread of its own. Otherwise the first large frame would stop
     * the transport's thread for that: for a second or more on a busy machine, so that the cluster loses its president.
     */
    public static void loadSchemaInBackground() {
        Thread.ofPlatform().daemon().name("synod-schema").start(() -> {
            var _ = Wire.getDescriptor();
        });
    }

    public Optional<M> parse(byte[] frame) {
        try {
            if (frame.length > MOST_FIELDS && fields(frame) > MOST_FIELDS) {
                return Optional.empty();
            }
            // The bytes are never changed, so the payloads need not be copied.
            CodedInputStream bytes = UnsafeByteOperations.unsafeWrap(frame).newCodedInput();
            bytes.enableAliasing(true);
            return Optional.of(parser.parseFrom(bytes));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Counts the fields at all depths. Stops soon after {@link #MOST_FIELDS}. */
    int fields(byte[] frame) throws IOException {
        return fields(CodedInputStream.newInstance(frame), type.get(), 0);
    }

    private static int fields(CodedInputStream in, Descriptor message, int depth) throws IOException {
        int count = 0;
        for (int tag = in.readTag(); tag != 0 && count <= MOST_FIELDS; tag = in.readTag()) {
            int format = WireFormat.getTagWireType(tag);
            var field = message.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (format == WireFormat.WIRETYPE_START_GROUP || depth > MOST_DEPTH) {
                throw new InvalidProtocolBufferException("nested as no node does it");
            } else if (field == null || format != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                count += fields(in, field.getMessageType(), depth + 1);
                if (count > MOST_FIELDS) {
                    break;
                }
                in.popLimit(outer);
            } else {
                int bytes = in.readRawVarint32();
                in.skipRawBytes(bytes);
                count += field.isPackable() ? bytes : 0; // each may be a number
            }
            count++;
        }
        return count;
    }
}

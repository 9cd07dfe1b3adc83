package dev.synod.server.transport.wire;

import dev.synod.node.port.PeerMessage;
import dev.synod.server.transport.v1.Wire;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Converts a message to bytes and back, as a connection between two nodes does. */
public final class WireRoundTrip {

    private WireRoundTrip() {}

    /** Returns the message as its receiver would read it. */
    public static PeerMessage of(PeerMessage message) {
        var frame = new ByteArrayOutputStream(); // a connection writes to a stream; toByteArray has another encoder
        try {
            Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(message)).build().writeTo(frame);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return PeerMessages.fromWire(WireReader.PARCELS.parse(frame.toByteArray()).orElseThrow().getMessages(0));
    }
}

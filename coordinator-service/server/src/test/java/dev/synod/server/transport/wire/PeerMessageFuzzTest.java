package dev.synod.server.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.port.MessageSize;
import dev.synod.node.port.PeerMessage;
import dev.synod.server.transport.v1.Wire;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Bytes from a peer are messages that can be passed on as they are, or are refused. */
final class PeerMessageFuzzTest extends FuzzTarget {

    @Override
    protected Map<String, byte[]> seeds() {
        var seeds = new TreeMap<String, byte[]>();
        for (var message : new RandomMessages(1).oneOfEach()) {
            var wire = PeerMessages.toWire(message);
            seeds.put(wire.getKindCase().name(), Wire.Parcel.newBuilder().addMessages(wire).build().toByteArray());
        }
        return seeds;
    }

    @Override
    protected Verdict read(byte[] input) {
        var parcel = WireReader.PARCELS.parse(input);
        checkCounted(input);
        var verdict = Verdict.REFUSED;
        for (var wire : parcel.map(Wire.Parcel::getMessagesList).orElse(List.of())) {
            PeerMessage message;
            try {
                message = PeerMessages.fromWire(wire);
            } catch (IllegalArgumentException refused) {
                continue;
            }
            verdict = Verdict.READ;
            checkPassedOn(message);
        }
        return verdict;
    }

    /** The reader counts only the fields of frames that are larger than these inputs. */
    private static void checkCounted(byte[] input) {
        try {
            assertThat(WireReader.PARCELS.fields(input)).isBetween(0, input.length);
        } catch (IOException refused) {
            // Any other exception is a fault.
        }
    }

    private static void checkPassedOn(PeerMessage message) {
        var sent = PeerMessages.toWire(message);
        var parcel = Wire.Parcel.newBuilder().addMessages(sent).build().toByteArray();
        assertThatNoException().isThrownBy(() -> WireReader.PARCELS.fields(parcel));
        assertThat(PeerMessages.toWire(PeerMessages.fromWire(sent))).isEqualTo(sent);
        // The transport adds up the estimates to keep its messages below the largest that a peer takes.
        assertThat(MessageSize.of(message)).isGreaterThanOrEqualTo(sent.getSerializedSize() / 2);
    }
}

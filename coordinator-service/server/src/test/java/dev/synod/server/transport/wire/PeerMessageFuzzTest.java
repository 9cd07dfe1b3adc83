package dev.synod.server.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.MessageSize;
import dev.synod.node.PeerMessage;
import dev.synod.server.transport.v1.Wire;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Bytes from a peer are messages that can be passed on as they are, or are refused. */
final class PeerMessageFuzzTest extends FuzzTarget {

    private static final WireReader<Wire.Parcel> PARCELS = new WireReader<>(Wire.Parcel.parser());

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
        var parcel = PARCELS.parse(input);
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

    private static void checkPassedOn(PeerMessage message) {
        var sent = PeerMessages.toWire(message);
        assertThat(PeerMessages.toWire(PeerMessages.fromWire(sent))).isEqualTo(sent);
        // The transport adds up the estimates to keep its messages below the largest that a peer takes.
        assertThat(MessageSize.of(message)).isGreaterThanOrEqualTo(sent.getSerializedSize() / 2);
    }
}

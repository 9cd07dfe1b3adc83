package dev.synod.server.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.NodeSettings;
import dev.synod.server.transport.v1.Wire;
import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few bytes on the wire can take a hundred times as many in memory. */
final class WireReaderTest {

    /** Empty messages; messages with an unknown field; unknown fields; unknown groups. */
    @ParameterizedTest
    @ValueSource(strings = {"1200", "1203f80f00", "7800", "7b7c"})
    void aFrameOfVeryManySmallThingsIsNotRead(String each) {
        byte[] frame = HexFormat.of().parseHex(each.repeat(300_000));

        assertThat(WireReader.PARCELS.parse(frame).isPresent()).isFalse();
    }

    @Test
    void theyCannotHideInOneMessage() {
        var commands = Wire.Forward.newBuilder()
                .addAllCommands(Collections.nCopies(300_000, Wire.Forwarded.getDefaultInstance()));
        var relayed = Wire.Relayed.newBuilder().setMessage(Wire.PeerMessage.newBuilder().setForward(commands));
        var numbers = Wire.Overloaded.newBuilder().addAllNumbers(Collections.nCopies(300_000, 1L));

        assertThat(isRead(Wire.PeerMessage.newBuilder().setRelayed(relayed))).isFalse();
        assertThat(isRead(Wire.PeerMessage.newBuilder().setOverloaded(numbers))).isFalse();
    }

    /** A node admits twice as many renewals as other requests. */
    @Test
    void theMostSessionsThatANodeRenewsAtOnceAreRead() {
        var session = Wire.Session.newBuilder().setProcess("shop").setOpened(1).build();
        var question = Wire.AskPosition.newBuilder()
                .addAllRenewals(Collections.nCopies(2 * NodeSettings.Limits.STANDARD.waiters(), session));

        assertThat(isRead(Wire.PeerMessage.newBuilder().setAskPosition(question))).isTrue();
    }

    private static boolean isRead(Wire.PeerMessage.Builder message) {
        return WireReader.PARCELS.parse(Wire.Parcel.newBuilder().addMessages(message).build().toByteArray())
                .isPresent();
    }
}

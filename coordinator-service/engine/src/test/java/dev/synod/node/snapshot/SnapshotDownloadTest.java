package dev.synod.node.snapshot;

import static dev.synod.node.snapshot.SnapshotSender.PART_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.PeerMessage.Part;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How many parts of a snapshot are on their way? */
class SnapshotDownloadTest {

    private static final long SIZE = 9L * PART_BYTES + 1;
    private static final long PATIENCE = 1_000;

    private static Part part(long offset) {
        return new Part(new Slot(1), offset, SIZE, new byte[(int) Math.min(PART_BYTES, SIZE - offset)]);
    }

    /** Their number after each part, if parts come with this interval. */
    private static List<Integer> onTheirWay(long interval) {
        var download = SnapshotDownload.begin(new NodeId(1), part(0), PATIENCE, 0).orElseThrow();
        var coming = new ArrayList<>(List.of(part(0)));
        var numbers = new ArrayList<Integer>();
        for (long now = 0; !download.isWhole(); now += interval) {
            assertThat(download.take(coming.removeFirst(), now)).isTrue();
            download.ask(now).forEach(request -> coming.add(part(request.offset())));
            numbers.add(coming.size());
        }
        return numbers;
    }

    @Test
    void upToFourOnAFastLinkButAShortLastOneAlone() {
        assertThat(onTheirWay(1)).containsExactly(1, 2, 3, 4, 4, 3, 2, 1, 1, 0);
    }

    @Test
    void oneOnASlowLink() {
        assertThat(onTheirWay(PATIENCE / 2)).containsOnly(1, 0);
    }
}

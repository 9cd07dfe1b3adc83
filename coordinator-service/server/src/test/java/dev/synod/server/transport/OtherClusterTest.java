package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.TransportContract.Heard;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Observers and later members have no founding record. The disks of the voters tell their clusters apart. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class OtherClusterTest {

    private static final NodeId ONE = new NodeId(1);
    private static final Map<NodeId, DiskId> DISKS = Map.of(ONE, new DiskId(11), new NodeId(2), new DiskId(22));
    private static final KnownDisks KNOWN = new KnownDisks(DISKS, DISKS);

    private final Loopback network = new Loopback();
    private final TcpTransport voter = network.start(network.alone(ONE), new Heard());

    @AfterEach
    void tearDown() {
        network.close();
    }

    @Test
    void anObserverThatKnowsAVoterByAnotherDiskIsRefused() throws Exception {
        voter.setDisks(KNOWN);

        try (var observer = greet(9, Map.of(1, 11L, 2, 99L))) {
            var end = observer.end.get(10, TimeUnit.SECONDS);
            assertThat(end.getRefused()).isTrue();
            assertThat(end.getReason()).contains("another cluster of the same name", "restart the observer");
        }
    }

    @Test
    void oneThatKnowsOtherVotersOrNoneIsWelcome() throws Exception {
        voter.setDisks(KNOWN);

        try (var behind = greet(9, Map.of(1, 11L, 3, 33L)); var fresh = greet(8, Map.of())) {
            assertThat(behind.welcome.get(10, TimeUnit.SECONDS)).isNotNull();
            assertThat(fresh.welcome.get(10, TimeUnit.SECONDS)).isNotNull();
        }
    }

    /** Its cluster may be another one, whose voters had ids that this one has replaced long ago. */
    @Test
    void oneThatKnowsOnlyUnknownVotersIsRefused() throws Exception {
        voter.setDisks(KNOWN);

        try (var observer = greet(9, Map.of(3, 33L, 4, 44L))) {
            var end = observer.end.get(10, TimeUnit.SECONDS);
            assertThat(end.getRefused()).isTrue();
            assertThat(end.getReason()).contains("knows only voters [3, 4]", "restart the observer");
        }
    }

    @Test
    void formerVotersTellClustersApartToo() throws Exception {
        voter.setDisks(new KnownDisks(Map.of(new NodeId(2), new DiskId(22)), DISKS));

        try (var behind = greet(9, Map.of(1, 11L)); var other = greet(8, Map.of(1, 99L))) {
            assertThat(behind.welcome.get(10, TimeUnit.SECONDS)).isNotNull();
            assertThat(other.end.get(10, TimeUnit.SECONDS).getReason()).contains("another cluster of the same name");
        }
    }

    /** It has a disk, so a restart would not help. And the cluster may need its vote. */
    @Test
    void aMemberThatKnowsOnlyUnknownVotersIsWelcome() throws Exception {
        voter.setDisks(KNOWN);

        try (var member = greet(Wire.Role.MEMBER, 2, Map.of(3, 33L))) {
            assertThat(member.welcome.get(10, TimeUnit.SECONDS)).isNotNull();
        }
    }

    @Test
    void oneThatCameBeforeTheFoundingIsRefusedThen() throws Exception {
        try (var old = greet(9, Map.of(1, 99L)); var fresh = greet(8, Map.of())) {
            old.welcome.get(10, TimeUnit.SECONDS);
            fresh.welcome.get(10, TimeUnit.SECONDS);

            voter.setDisks(KNOWN);

            assertThat(old.end.get(10, TimeUnit.SECONDS).getReason()).contains("another cluster of the same name");
            assertThat(voter.releases()).containsOnlyKeys(new NodeId(8));
        }
    }

    private RawSender greet(int from, Map<Integer, Long> disks) throws Exception {
        return greet(Wire.Role.OBSERVER, from, disks);
    }

    private RawSender greet(Wire.Role role, int from, Map<Integer, Long> disks) throws Exception {
        var plain = RawSender.greeting(role, from, 1);
        var sender = new RawSender(network.at(ONE));
        sender.send(plain.toBuilder().setGreeting(plain.getGreeting().toBuilder().putAllDisks(disks)).build());
        return sender;
    }
}

package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.coordination.state.RandomStates;
import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Bytes with a valid checksum are a snapshot, in its only encoding, or are refused. The cluster can go on from what was
 * read.
 */
public final class SnapshotFuzzTest extends FuzzTarget {

    @Override
    protected Map<String, byte[]> seeds() {
        var seeds = new TreeMap<String, byte[]>();
        for (int seed = 1; seed <= 40; seed++) {
            var state = RandomStates.after(seed, 10 * seed);
            var first = new TreeMap<>(Map.of(new Slot(1), Founders.configuration(List.of(new NodeId(1)))));
            var metadata = new SnapshotMetadata(
                    new Slot(state.applied().number()), new Ballot(3, new NodeId(1)), first);
            byte[] bytes = SnapshotCodec.encode(new SnapshotContents(metadata, state));
            seeds.put("history " + seed, Arrays.copyOf(bytes, bytes.length - Integer.BYTES));
        }
        return seeds;
    }

    /** Reads a snapshot without its checksum, which no search would guess. */
    @Override
    protected Verdict read(byte[] input) {
        var checksum = new CRC32C();
        checksum.update(input);
        byte[] bytes = ByteBuffer.allocate(input.length + Integer.BYTES)
                .put(input)
                .putInt((int) checksum.getValue())
                .array();
        SnapshotContents contents;
        try {
            contents = SnapshotCodec.decode(bytes);
        } catch (IllegalArgumentException refused) {
            return Verdict.REFUSED;
        }
        assertThat(SnapshotCodec.encode(contents)).isEqualTo(bytes);
        goOn(contents.state());
        return Verdict.READ;
    }

    /** Ends all sessions, as their expiry does, and opens one. */
    private static void goOn(CoordinationState state) {
        long last = state.applied().number();
        if (last > Long.MAX_VALUE / 2) {
            return;
        }
        for (var session : state.sessions("", "", 1_000)) {
            state.apply(new Position(++last), Instant.EPOCH, new Command.ExpireSession(session.id()));
            state.check();
        }
        var open = new Command.OpenSession(
                new ProcessName("after"), Duration.ofSeconds(10), Map.of(), Optional.empty());
        state.apply(new Position(++last), Instant.EPOCH, open);
        state.check();
        byte[] written = state.write();
        assertThat(CoordinationState.read(ByteBuffer.wrap(written)).write()).isEqualTo(written);
    }
}

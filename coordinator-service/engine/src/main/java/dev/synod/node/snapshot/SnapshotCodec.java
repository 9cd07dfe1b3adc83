package dev.synod.node.snapshot;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.StateDigest;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.ConfigurationCodec;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * Encodes snapshots as bytes, for disks, messages and backups.
 *
 * <pre>
 * snapshot = "SYNODSNP" (8) version (4) through (8) round (8) node (4) count (4) rule* state checksum (4)
 * rule     = first slot (8) length (4) configuration
 * state    = length (4) what Coordination writes
 * </pre>
 *
 * If the state differs from that of the majority, the snapshot begins with "SYNODWRG" (8) version (4) slot (8) digest
 * (8) instead.
 *
 * The checksum is the CRC32C of all bytes before it. If you change this layout, use a new version. A program must read
 * all earlier versions, and rejects later ones.
 */
public final class SnapshotCodec {

    public static final int VERSION = 1;

    /** The number of bytes before the first rule. */
    public static final int HEAD = 2 * Long.BYTES + Integer.BYTES + Long.BYTES + 2 * Integer.BYTES;

    private static final long MAGIC = 0x53594E4F44534E50L;
    private static final long MAGIC_OF_WRONG = 0x53594E4F44575247L;

    /** A state of more bytes in memory is measured before it is written. */
    private static final long LARGE = 4L << 20;

    private SnapshotCodec() {}

    public static byte[] encode(SnapshotContents contents) {
        return encode(contents.foundation(), contents.difference(), EncodableState.of(contents.state()));
    }

    /**
     * A state, or a recording of it.
     *
     * @param encoding writes the same bytes at each call, and returns its argument
     * @param memory about how many bytes the state takes in memory
     */
    record EncodableState(UnaryOperator<Writer> encoding, long memory) {

        /** Reads the state at each call. */
        static EncodableState of(CoordinationState state) {
            return new EncodableState(state::writeTo, state.memory().used());
        }

        /** Reads the state now, and so does not depend on its later changes. */
        static EncodableState recordingOf(CoordinationState state) {
            return new EncodableState(state.writeTo(Writer.recording())::replay, state.memory().used());
        }

        Writer writeTo(Writer out) {
            return encoding.apply(out);
        }

        /** See {@link StateDigest}. */
        long digest() {
            return writeTo(Writer.counting()).checksum();
        }
    }

    static byte[] encode(SnapshotMetadata metadata, Optional<StateDigest> difference, EncodableState state) {
        var rules = new ArrayList<byte[]>();
        int head = HEAD + Integer.BYTES + (difference.isPresent() ? 2 * Long.BYTES : 0);
        for (var configuration : metadata.configurations().values()) {
            byte[] rule = ConfigurationCodec.encode(configuration);
            rules.add(rule);
            head += Long.BYTES + Integer.BYTES + rule.length;
        }
        byte[] bytes = write(state, head, Integer.BYTES);
        var buffer = ByteBuffer.wrap(bytes)
                .putLong(difference.isPresent() ? MAGIC_OF_WRONG : MAGIC)
                .putInt(VERSION);
        difference.ifPresent(digest -> buffer.putLong(digest.slot().number()).putLong(digest.value()));
        buffer.putLong(metadata.through().number())
                .putLong(metadata.opened().round())
                .putInt(metadata.opened().node().number())
                .putInt(rules.size());
        int next = 0;
        for (var first : metadata.configurations().keySet()) {
            byte[] rule = rules.get(next++);
            buffer.putLong(first.number()).putInt(rule.length).put(rule);
        }
        int end = bytes.length - Integer.BYTES;
        buffer.putInt(end - head).putInt(end, checksum(bytes, end));
        return bytes;
    }

    /**
     * Writes the state between so many other bytes, in one array: a copy might not fit in the heap, and a large array
     * cannot grow without one. An int is enough for its size, since no state is larger than {@link StateMeter#MOST}.
     */
    private static byte[] write(EncodableState state, int before, int after) {
        boolean isLarge = state.memory() > LARGE;
        var out = isLarge ? new Writer(before + state.writeTo(Writer.counting()).size() + after) : new Writer();
        return state.writeTo(out.skip(before)).skip(after).bytes();
    }

    /**
     * Reads the metadata from the bytes before the state, without the checksum. Empty if they begin no snapshot.
     *
     * @throws IllegalArgumentException if they begin one that is damaged or of an unknown version
     */
    public static Optional<SnapshotMetadata> metadata(byte[] beginning) {
        var head = ByteBuffer.wrap(beginning);
        if (head.remaining() < HEAD || head.getLong() != MAGIC) {
            return Optional.empty();
        }
        try {
            readVersion(head);
            return Optional.of(readMetadata(head));
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("the snapshot is incomplete", tooShort);
        }
    }

    /**
     * Reads a snapshot and verifies its checksum.
     *
     * @throws IllegalArgumentException if the bytes are incomplete, damaged or of an unknown version; the message says
     *     which
     */
    public static SnapshotContents decode(byte[] bytes) {
        return decode(bytes, Integer.MAX_VALUE);
    }

    /**
     * As {@link #decode(byte[])}, but without the state if the cluster has a higher feature level than {@code
     * supported}. Then only a newer release can read it.
     */
    public static SnapshotContents decode(byte[] bytes, int supported) {
        try {
            var parsed = parse(bytes);
            boolean isReadable = parsed.metadata().latest().level() <= supported;
            var state = isReadable ? CoordinationState.read(parsed.state()) : new CoordinationState();
            return new SnapshotContents(parsed.metadata(), state, parsed.difference());
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("the snapshot is incomplete: it ends after " + bytes.length + " bytes",
                    tooShort);
        }
    }

    /** Returns the checksum of the state in a snapshot that this node has encoded: see {@link StateDigest}. */
    static long digest(byte[] bytes) {
        return Writer.checksum(parse(bytes).state());
    }

    /** What a snapshot says, with the encoded state. */
    private record Parsed(SnapshotMetadata metadata, ByteBuffer state, Optional<StateDigest> difference) {}

    private static Parsed parse(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        long magic = buffer.getLong();
        if (magic != MAGIC && magic != MAGIC_OF_WRONG) {
            throw new IllegalArgumentException("this is not a Synod snapshot");
        }
        readVersion(buffer);
        int end = buffer.limit() - Integer.BYTES;
        if (end < buffer.position() || buffer.getInt(end) != checksum(bytes, end)) {
            throw new IllegalArgumentException("the checksum of the snapshot is wrong: it is damaged or incomplete");
        }
        var difference = magic == MAGIC
                ? Optional.<StateDigest>empty()
                : Optional.of(new StateDigest(new Slot(buffer.getLong()), buffer.getLong()));
        var metadata = readMetadata(buffer);
        if (buffer.getInt() != end - buffer.position()) {
            throw new IllegalArgumentException("the snapshot does not end with its state");
        }
        var state = buffer.slice(buffer.position(), end - buffer.position());
        return new Parsed(metadata, state, difference);
    }

    private static void readVersion(ByteBuffer buffer) {
        int version = buffer.getInt();
        if (version != VERSION) {
            throw new IllegalArgumentException("snapshot version " + version + "; this program knows only " + VERSION);
        }
    }

    private static SnapshotMetadata readMetadata(ByteBuffer buffer) {
        var through = new Slot(buffer.getLong());
        var opened = new Ballot(buffer.getLong(), new NodeId(buffer.getInt()));
        var rules = new TreeMap<Slot, Configuration>();
        for (int left = buffer.getInt(); left > 0; left--) {
            rules.put(new Slot(buffer.getLong()), ConfigurationCodec.decode(part(buffer)));
        }
        return new SnapshotMetadata(through, opened, rules);
    }

    private static byte[] part(ByteBuffer buffer) {
        int length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new IllegalArgumentException(length + " bytes expected, but only " + buffer.remaining() + " left");
        }
        byte[] part = new byte[length];
        buffer.get(part);
        return part;
    }

    private static int checksum(byte[] bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}

package dev.synod.sharedlog;

import dev.synod.coordination.Command;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a row.
 *
 * <pre>
 * entries = count (tag fields)*
 * </pre>
 *
 * A new kind needs a new feature level. {@link RaiseLevel} then has a row of its own, which every release can read.
 */
sealed interface RowEntry {

    int COMMAND = 1;
    int RENEWAL = 2;
    int RAISE_LEVEL = 3;
    int BEGIN = 4;
    int FREEZE = 5;
    int ADOPT = 6;
    int SEAL = 7;
    int EXPIRY = 8;
    int RESUME = 9;

    /** A {@link CommandEnvelope}. The row tells its time and whose it is. */
    record OfCommand(Decree.Payload envelope) implements RowEntry {

        private static final RequestId NO_ID = new RequestId(new NodeId(1), 0, 0);

        static CommandEnvelope envelope(Command command) {
            return CommandEnvelope.of(FeatureLevel.LEVEL_12, NO_ID, Instant.ofEpochSecond(0), command);
        }

        static OfCommand of(Command command) {
            return new OfCommand(envelope(command).encode());
        }
    }

    record Renewal(SessionId session) implements RowEntry {}

    /** Ends a session. It is void if the log has a renewal of that session after the row that its writer has seen. */
    record Expiry(SessionId session) implements RowEntry {}

    record RaiseLevel(int level) implements RowEntry {}

    /**
     * Begins the state as a founding or a restore does: the sessions that are open can only expire.
     *
     * @param lost the last position that its writer had applied before the database lost commits. The entry is void if
     *     the state has begun after it
     */
    record Begin(Position lost) implements RowEntry {}

    /** As {@link Begin}, but the jobs keep their schedules and waiting requests. It needs feature level 13. */
    record Resume(Position lost) implements RowEntry {}

    /** Its writer has computed other outcomes than another replica. All entries are void until an {@link Adopt}. */
    record Freeze() implements RowEntry {}

    /** Gives all replicas the state that its writer had when the log was frozen. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Adopt(byte[] state) implements RowEntry {}

    /** Ends the log. */
    record Seal() implements RowEntry {}

    static byte[] encode(List<RowEntry> entries) {
        var out = new Writer().number(entries.size());
        for (var entry : entries) {
            switch (entry) {
                case OfCommand(var envelope) -> out.tag(COMMAND).block(envelope.bytes());
                case Renewal(var session) -> Parts.write(session, out.tag(RENEWAL));
                case Expiry(var session) -> Parts.write(session, out.tag(EXPIRY));
                case RaiseLevel(int level) -> out.tag(RAISE_LEVEL).number(level);
                case Begin(var lost) -> out.tag(BEGIN).number(lost.number());
                case Resume(var lost) -> out.tag(RESUME).number(lost.number());
                case Freeze freeze -> out.tag(FREEZE);
                case Adopt(byte[] state) -> out.tag(ADOPT).block(state);
                case Seal seal -> out.tag(SEAL);
            }
        }
        return out.bytes();
    }

    /** Throws an {@link IllegalArgumentException} if no replica has written these bytes. */
    static List<RowEntry> decode(byte[] bytes) {
        var in = new Reader(ByteBuffer.wrap(bytes));
        var entries = new ArrayList<RowEntry>();
        for (int left = in.count(); left > 0; left--) {
            int tag = in.tag();
            entries.add(
                    switch (tag) {
                        case COMMAND -> new OfCommand(new Decree.Payload(in.block()));
                        case RENEWAL -> new Renewal(Parts.session(in));
                        case EXPIRY -> new Expiry(Parts.session(in));
                        case RAISE_LEVEL -> new RaiseLevel(in.count());
                        case BEGIN -> new Begin(Parts.position(in));
                        case RESUME -> new Resume(Parts.position(in));
                        case FREEZE -> new Freeze();
                        case ADOPT -> new Adopt(in.block());
                        case SEAL -> new Seal();
                        default -> throw Reader.malformed("an entry of kind " + tag);
                    });
        }
        in.end();
        return entries;
    }
}

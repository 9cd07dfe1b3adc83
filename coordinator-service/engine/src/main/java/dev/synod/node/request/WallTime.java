package dev.synod.node.request;

import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * A president's wall-clock time, as a decree. Paxos has no clock, so its own decrees have no time. This one gives it to
 * their events: it follows the opening of a presidency, and comes before a change of the members.
 *
 * <pre>
 * payload = 255 (1) time [round node] [vacantSince]
 * </pre>
 *
 * @param opened the presidency whose event this decree publishes
 * @param vacantSince when its president last knew of one before it; empty if it has known of none since its start, and
 *     below feature level 12. Then nothing is written for it
 */
public record WallTime(Instant at, Optional<Ballot> opened, Optional<Instant> vacantSince) {

    /** Tells this payload from a command, which begins with its feature level. */
    private static final byte KIND = -1;

    public WallTime(Instant at, Optional<Ballot> opened) {
        this(at, opened, Optional.empty());
    }

    public Decree.Payload encode() {
        var out = new Writer().tag(KIND).instant(at);
        out.optional(opened, (to, ballot) -> to.number(ballot.round()).number(ballot.node().number()));
        vacantSince.ifPresent(out::instant);
        return new Decree.Payload(out.bytes());
    }

    /** Reads a chosen payload; empty if it is something else. */
    public static Optional<WallTime> read(Decree.Payload payload) {
        if (payload.size() == 0 || payload.bytes()[0] != KIND) {
            return Optional.empty();
        }
        try {
            var in = new Reader(ByteBuffer.wrap(payload.bytes(), 1, payload.size() - 1));
            var time = new WallTime(
                    in.instant(),
                    in.optional(from -> new Ballot(from.number(), new NodeId(from.count()))),
                    in.hasMore() ? Optional.of(in.instant()) : Optional.empty());
            in.end();
            return Optional.of(time);
        } catch (IllegalArgumentException damaged) {
            return Optional.empty(); // on every node
        }
    }
}

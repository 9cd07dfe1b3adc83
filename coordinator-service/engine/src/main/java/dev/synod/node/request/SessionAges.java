package dev.synod.node.request;

import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.paxos.Decree;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How much of its time to live each session has used when its president hands over. The president records this by
 * decree, because keep-alives are no decrees and the next president knows nothing of them. It changes no state. Spec:
 * {@code Sessions.tla}, action Record.
 *
 * <pre>
 * payload = 0 (1) count (opened position, as the difference to the one before; used time in milliseconds)*
 * </pre>
 *
 * @param used by the position at which a session was opened, which no two sessions share
 */
public record SessionAges(SortedMap<Position, Duration> used) {

    /** Tells this payload from a command, which begins with its feature level. */
    private static final int KIND = 0;

    public SessionAges {
        used = Collections.unmodifiableSortedMap(new TreeMap<>(used));
    }

    public Decree.Payload encode() {
        var out = new Writer().tag(KIND).number(used.size());
        long before = 0;
        for (var entry : used.entrySet()) {
            out.number(entry.getKey().number() - before).number(entry.getValue().toMillis());
            before = entry.getKey().number();
        }
        return new Decree.Payload(out.bytes());
    }

    /** Reads a payload; empty if it is something else. */
    public static Optional<SessionAges> read(Decree.Payload payload) {
        if (payload.size() == 0 || payload.bytes()[0] != KIND) {
            return Optional.empty();
        }
        try {
            var in = new Reader(ByteBuffer.wrap(payload.bytes(), 1, payload.size() - 1));
            var used = new TreeMap<Position, Duration>();
            long opened = 0;
            for (int left = in.count(); left > 0; left--) {
                opened += in.number();
                used.put(new Position(opened), Duration.ofMillis(in.number()));
            }
            in.end();
            return Optional.of(new SessionAges(used));
        } catch (IllegalArgumentException | ArithmeticException damaged) {
            return Optional.empty(); // on every node, so all start the times afresh
        }
    }
}

package dev.synod.server.transport;

import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Finds members that run twice. Each of the two processes displaces the stream of the other, so they greet in turn. A
 * process that has ended never greets again, so a restart does not look like that. Any thread may call this class.
 */
final class Duplicates {

    /** Two processes greet every few seconds. After this time, one of them has stopped. */
    static final Duration REMEMBERED = Duration.ofSeconds(15);

    /** The process that has last greeted as a node, and the one before it. */
    private record Processes(long last, long before) {}

    private final LongSupplier nanos;
    private final Map<NodeId, Processes> greeted = new HashMap<>();
    private final Map<NodeId, Long> foundAt = new TreeMap<>();

    Duplicates(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param process 0 if the member's release does not say it */
    synchronized void greeted(NodeId member, long process) {
        var known = greeted.getOrDefault(member, new Processes(0, 0));
        if (process != 0 && process != known.last()) {
            greeted.put(member, new Processes(process, known.last()));
            if (process == known.before()) {
                found(member);
            }
        }
    }

    synchronized void found(NodeId member) {
        foundAt.put(member, nanos.getAsLong());
    }

    /** The members that have lately run twice. */
    synchronized List<NodeId> nodes() {
        foundAt.values().removeIf(at -> nanos.getAsLong() - at > REMEMBERED.toNanos());
        return List.copyOf(foundAt.keySet());
    }
}

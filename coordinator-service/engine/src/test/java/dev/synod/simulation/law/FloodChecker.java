package dev.synod.simulation.law;

import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.world.Watch;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Counts the messages that only timers should cause, however much clients ask. There are many more of them if an
 * answer causes a request that causes an answer. Law: NO_FLOOD.
 */
final class FloodChecker implements Watch {

    private static final long SECOND = 1_000_000_000L;

    /** A second has 20 heartbeats. But clocks may be fast, and after a pause a node answers all that has waited. */
    private static final int MOST_IN_A_SECOND = 200;

    private static final Set<Class<?>> TIMED = Set.of(
            PeerMessage.Follow.class,
            PeerMessage.Report.class,
            Message.AskFounding.class,
            Message.Probe.class,
            Message.Remembered.class,
            Message.TakeOver.class);

    private record Flow(NodeId from, NodeId to, Class<?> kind) {}

    private final LongSupplier now;
    private final Map<Flow, Integer> counts = new HashMap<>();
    private long second;

    FloodChecker(LongSupplier now) {
        this.now = now;
    }

    @Override
    public void sent(NodeId from, NodeId to, PeerMessage message) {
        Class<?> kind = message instanceof PeerMessage.Consensus(Message inner) ? inner.getClass() : message.getClass();
        if (!TIMED.contains(kind)) {
            return;
        }
        if (now.getAsLong() / SECOND != second) {
            second = now.getAsLong() / SECOND;
            counts.clear();
        }
        int count = counts.merge(new Flow(from, to, kind), 1, Integer::sum);
        Law.NO_FLOOD.check(
                count <= MOST_IN_A_SECOND,
                () -> "node " + from + " sent " + count + " " + kind.getSimpleName() + " to " + to + " in a second");
    }
}

package dev.synod.node.port;

import dev.synod.paxos.TraceListener;
import java.util.concurrent.Executor;

/**
 * The interfaces through which a node uses the outside world.
 *
 * @param background runs long tasks outside the loop. None may wait until another has ended
 * @param trace receives each protocol step
 */
public record NodePorts(
        Journal journal, Transport transport, NodeClock clock, RandomSource random, Executor background,
                TraceListener trace) {

    /** Creates the ports without a trace listener. */
    public NodePorts(Journal journal, Transport transport, NodeClock clock, RandomSource random, Executor background) {
        this(journal, transport, clock, random, background, TraceListener.NONE);
    }

    /** Returns the same ports with another transport. */
    public NodePorts with(Transport other) {
        return new NodePorts(journal, other, clock, random, background, trace);
    }
}

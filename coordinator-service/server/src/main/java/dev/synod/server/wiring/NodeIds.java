package dev.synod.server.wiring;

import dev.synod.paxos.NodeId;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.stream.Stream;

/** Draws random ids for nodes that have none. The range is so large that two nodes hardly ever draw the same id. */
final class NodeIds {

    /** Operators use ids below this number. */
    private static final int FIRST_OF_OBSERVERS = 1_000_000;

    private static final int DRAWS = 2_000_000;

    private NodeIds() {}

    static NodeId ofObserver() {
        return new NodeId(new SecureRandom().nextInt(FIRST_OF_OBSERVERS, Integer.MAX_VALUE));
    }

    /** A new id for the node that replaces {@code lost}; none of {@code before}. */
    static NodeId replacementOf(NodeId lost, Collection<NodeId> before) {
        var random = new SecureRandom();
        return Stream.generate(() -> lost.number() % NodeId.SERIES + NodeId.SERIES * (1 + random.nextInt(DRAWS)))
                .map(NodeId::new)
                .filter(id -> !id.equals(lost) && !before.contains(id))
                .findFirst()
                .orElseThrow();
    }

    /** Whether {@code later} may be a replacement id of {@code first}. */
    static boolean isReplacementOf(NodeId later, NodeId first) {
        return later.number() >= NodeId.SERIES && later.isOfSeries(first);
    }
}

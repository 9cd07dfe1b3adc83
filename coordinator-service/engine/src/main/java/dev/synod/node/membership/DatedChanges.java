package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodeClock;
import dev.synod.node.request.WallTime;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Proposes a {@link WallTime} with each presidency of this node, and with each change of the members. */
public final class DatedChanges {

    private final ConsensusDriver consensus;
    private final NodeClock clock;
    private Optional<Ballot> dated = Optional.empty();

    /** When this node last knew of a president. On a quiet cluster, the last decree can be hours older. */
    private Optional<Instant> presidedAt = Optional.empty();

    public DatedChanges(ConsensusDriver consensus, NodeClock clock) {
        this.consensus = consensus;
        this.clock = clock;
    }

    /**
     * Dates this node's presidency, once. Call this in each turn before commands are proposed. It does not wait until
     * the opening is chosen, so both usually share a sync.
     */
    public void datePresidency() {
        if (isDue()) {
            dated = consensus.presidency();
            var vacantSince = presidedAt.filter(at -> consensus.configuration().level() >= FeatureLevel.LEVEL_12);
            consensus.propose(List.of(new WallTime(clock.wall(), dated, vacantSince).encode()));
        } else if (consensus.isConnected() && (!consensus.isPresiding() || dated.equals(consensus.presidency()))) {
            presidedAt = Optional.of(clock.wall().minusNanos(consensus.silence()));
        }
    }

    /** Whether this node presides, and can date its presidency now. */
    public boolean isDue() {
        return consensus.isPresiding() && !dated.equals(consensus.presidency()) && consensus.freeSlots() > 0;
    }

    /** Proposes a configuration. One slot must be free; without a second, the change has the last command's time. */
    public void propose(Configuration configuration) {
        var change = new Decree.Reconfigured(configuration);
        consensus.propose(consensus.freeSlots() > 1
                ? List.of(new WallTime(clock.wall(), Optional.empty()).encode(), change)
                : List.of(change));
    }
}

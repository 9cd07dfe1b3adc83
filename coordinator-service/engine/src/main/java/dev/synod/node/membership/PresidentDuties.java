package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.NodeId;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** What a president does unasked: it sets the memory limit, gives new members their vote, and leaves if it should. */
public final class PresidentDuties {

    /** Heartbeat intervals between two attempts to hand over a presidency that this node should not have. */
    private static final int HEARTBEATS_TO_LEAVE = 40;

    private final NodeSettings settings;
    private final ConsensusDriver consensus;
    private final MemoryLimit memory;
    private final MembershipChanges membership;
    private final DatedChanges changes;
    private final PresidencyTransfer transfer;
    private final SlowPresidency slowness;

    public PresidentDuties(
            NodeSettings settings,
            ConsensusDriver consensus,
            VoterReports reports,
            MemoryLimit memory,
            MembershipChanges membership,
            DatedChanges changes,
            PresidencyTransfer transfer) {
        this.settings = settings;
        this.consensus = consensus;
        this.memory = memory;
        this.membership = membership;
        this.changes = changes;
        this.transfer = transfer;
        slowness = new SlowPresidency(settings, reports);
    }

    /** Notes that this node's presidency has opened. */
    public void opened(long now) {
        slowness.opened(now);
    }

    /** Proposes the changes that are due. The presidency must be open. */
    public void propose(long now, Instant wall) {
        if (consensus.freeSlots() > 0) {
            memory.preside(now, wall);
            membership.promotion(now).ifPresent(changes::propose);
        }
    }

    /**
     * Hands the presidency over if this node is no member, is unfit, or has a slower disk than another voter.
     *
     * @param isUnfit whether its state is wrong, or its ledger cannot shrink
     * @param heartbeats how many heartbeat intervals this node has seen
     */
    public void leaveIfDue(BooleanSupplier isUnfit, Predicate<NodeId> hears, long heartbeats, long now) {
        if (heartbeats % HEARTBEATS_TO_LEAVE == 0 && (membership.isOutsider() || isUnfit.getAsBoolean())) {
            transfer.handOver(Optional.empty(), settings.patience(), new CompletableFuture<>(), now);
        } else if (consensus.speed().isSlow()) {
            slowness.successor(consensus, hears, now).ifPresent(faster -> transfer.handOver(
                    Optional.of(faster), PresidencyTransfer.TO_TAKE_OVER, new CompletableFuture<>(), now));
        }
    }
}

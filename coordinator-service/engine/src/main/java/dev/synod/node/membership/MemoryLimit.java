package dev.synod.node.membership;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.request.AppliedState;
import dev.synod.node.request.PendingCommands;
import dev.synod.paxos.NodeId;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the memory of the replicated state within what the weakest voter can hold. The president sets the limit by
 * decree, so that all nodes refuse the same commands.
 */
public final class MemoryLimit {

    private static final long MEGABYTE = 1L << 20;

    private final NodeSettings settings;
    private final ConsensusDriver consensus;
    private final VoterReports reports;
    private final AppliedState state;
    private final PendingCommands commands;
    private CompletableFuture<Answer<Outcome>> change = CompletableFuture.completedFuture(new Answer.NoQuorum<>());

    public MemoryLimit(
            NodeSettings settings,
            ConsensusDriver consensus,
            VoterReports reports,
            AppliedState state,
            PendingCommands commands) {
        this.settings = settings;
        this.consensus = consensus;
        this.reports = reports;
        this.state = state;
        this.commands = commands;
    }

    /** The memory that the state takes, and the limit in force. */
    public StateMeter.Memory now() {
        return state.memory();
    }

    /** On the president: proposes another limit if the one in force does not fit the voters. */
    public void preside(long now, Instant wall) {
        if (change.isDone()) {
            wanted(now).ifPresent(bytes -> {
                change = new CompletableFuture<>();
                var set = new Command.SetMemoryLimit(bytes);
                commands.submitOwn(set, wall, now, change);
            });
        }
    }

    /**
     * Returns the new limit in bytes; empty if the one in force is right. One weak voter is enough to lower it. It
     * rises only if all voters have said that they can hold more.
     */
    private Optional<Long> wanted(long now) {
        long inForce = state.memory().limit();
        long least = settings.limits().capacity();
        boolean areAllKnown = true;
        for (var voter : consensus.configuration().voters().nodes()) {
            if (!voter.equals(settings.self())) {
                var capacity = reports.of(voter, now).map(PeerMessage.Report::capacity);
                areAllKnown &= capacity.isPresent();
                least = Math.min(least, capacity.orElse(least));
            }
        }
        return least < inForce || (least > inForce && areAllKnown) ? Optional.of(least) : Optional.empty();
    }

    /** Says how much heap this member lacks, if that keeps it from voting. */
    public Optional<String> obstacle() {
        boolean isMember = consensus.configuration().isMember(settings.self());
        return isMember && !consensus.isVoter()
                ? obstacle(settings.self(), settings.limits().capacity())
                : Optional.empty();
    }

    /**
     * Says how much heap a node lacks to become a voter; empty if it has enough.
     *
     * @param capacity how large a state it can hold, in bytes
     */
    Optional<String> obstacle(NodeId node, long capacity) {
        long limit = state.memory().limit();
        return capacity >= limit
                ? Optional.empty()
                : Optional.of("the replicated state may grow to " + megabytes(limit) + " MB, and a voter needs "
                        + Limits.HEAP_FOR_STATE + " times as much heap. Start node " + node + " with "
                        + megabytes(Limits.HEAP_FOR_STATE * (limit - capacity)) + " MB more heap");
    }

    private static long megabytes(long bytes) {
        return Math.ceilDiv(bytes, MEGABYTE);
    }
}

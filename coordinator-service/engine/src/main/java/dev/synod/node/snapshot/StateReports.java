package dev.synod.node.snapshot;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.StateDigest;
import dev.synod.node.port.SupportedLevels;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.NodeId;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells the president about this node's disk and state, and acts if a state is not that of the majority. */
public final class StateReports {

    /** Heartbeat intervals between two reports of a voter to the president. */
    private static final int HEARTBEATS_TO_REPORT = 10;

    /** The same for an observer, which reports only for its digest. There may be hundreds of them. */
    private static final int HEARTBEATS_TO_COMPARE = 100;

    private final NodeSettings settings;
    private final Transport transport;
    private final ConsensusDriver consensus;
    private final SnapshotService snapshots;
    private final StateDigests digests;
    private final Supplier<SupportedLevels> levels;

    /** Creates it. {@code levels} are those that this node and its readers support. */
    public StateReports(
            NodeSettings settings,
            Transport transport,
            ConsensusDriver consensus,
            SnapshotService snapshots,
            StateDigests digests,
            Supplier<SupportedLevels> levels) {
        this.settings = settings;
        this.transport = transport;
        this.consensus = consensus;
        this.snapshots = snapshots;
        this.digests = digests;
        this.levels = levels;
    }

    /** A node whose state is not that of the majority neither presides, nor gives its state to others. */
    public void heedDifference() {
        consensus.votingRight().setDifference(digests.difference());
        snapshots.setDifference(digests.difference());
    }

    /** Reports to the president if it is time. {@code heartbeats} counts the intervals that this node has seen. */
    public void report(long heartbeats) {
        boolean isDue = consensus.isVoter()
                ? heartbeats % HEARTBEATS_TO_REPORT == 0
                : heartbeats % HEARTBEATS_TO_COMPARE == 0 && digests.last().isPresent()
                        && !consensus.configuration().isMember(settings.self());
        if (isDue) {
            var report = report(digests.last(), digests.difference());
            consensus.presidency().ifPresent(presidency -> transport.send(presidency.node(), report));
        }
    }

    private PeerMessage.Report report(Optional<StateDigest> last, Optional<StateDigest> difference) {
        return new PeerMessage.Report(
                consensus.speed().typicalSync(), levels.get(), last, difference, settings.limits().capacity());
    }

    /** Tells all voters, since each may preside next, and must then wait longer from the first heartbeat on. */
    public void reportSlowDisk(long now) {
        if (consensus.patience().forDisk(now) > consensus.patience().usual() && consensus.isVoter()) {
            var report = report(Optional.empty(), Optional.empty());
            consensus.otherVoters().forEach(voter -> transport.send(voter, report));
        }
    }

    /** Compares another node's state with the others', and sends it a snapshot if it differs. */
    public void onReport(NodeId from, PeerMessage.Report report, long now) {
        if (consensus.configuration().isMember(from)) {
            consensus.patience().otherSyncsTake(report.syncNanos(), now);
            report.difference().filter(any -> consensus.configuration().isVoter(from)).ifPresent(digests::settle);
        } else if (!consensus.isPresiding()) {
            return;
        }
        if (report.difference().isPresent() && digests.difference().isEmpty()) {
            snapshots.repair(from, now); // it has started again, and nobody has compared digests since
        }
        report.state()
                .flatMap(state -> digests.onReport(from, state, consensus.configuration().voters()))
                .ifPresent(majority -> {
                    transport.send(from, new PeerMessage.StateDiffers(majority));
                    if (digests.isOwn(majority)) {
                        snapshots.repair(from, now);
                    }
                });
    }

    public void onStateDiffers(NodeId from, StateDigest majority) {
        if (consensus.presidency().map(Ballot::node).equals(Optional.of(from))) { // nobody else has compared them
            digests.compare(majority);
            heedDifference();
        }
    }
}

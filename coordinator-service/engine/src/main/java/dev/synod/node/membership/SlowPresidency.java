package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides when a president whose disk is slow hands over, and to whom: only to a voter whose disk is much faster, and
 * each time after twice as long. If all disks are slow, or their speeds change, presidents must not replace each other
 * again and again.
 */
final class SlowPresidency {

    /** A successor's disk must be this many times as fast. */
    private static final int TIMES_AS_FAST = 2;

    /** Heartbeat intervals before the second hand-over of this node, and the most before a later one. */
    private static final int HEARTBEATS_AT_FIRST = 100;

    private static final int HEARTBEATS_AT_MOST = 12_000;

    /** No session ends in the first second of a presidency. So hand-overs in a row must not come that soon. */
    private static final long SHORTEST_PRESIDENCY = Duration.ofSeconds(2).toNanos();

    private final long heartbeat;
    private final int inFlight;
    private final VoterReports reports;
    private int heartbeatsToWait = HEARTBEATS_AT_FIRST;
    private Optional<Long> notBefore = Optional.empty();

    SlowPresidency(NodeSettings settings, VoterReports reports) {
        this.reports = reports;
        heartbeat = settings.heartbeat().toNanos();
        inFlight = settings.limits().inFlight();
    }

    /** Notes that this node has begun to measure the times to live. */
    void opened(long now) {
        long earliest = now + SHORTEST_PRESIDENCY;
        notBefore = notBefore.filter(at -> at - earliest > 0).or(() -> Optional.of(earliest));
    }

    /** Returns the node that should preside instead of this slow one; empty if there is none, or not yet. */
    Optional<NodeId> successor(ConsensusDriver consensus, Predicate<NodeId> inTouch, long now) {
        if (notBefore.filter(at -> now - at < 0).isPresent()) {
            return Optional.empty();
        }
        var faster = consensus.configuration().voters().nodes().stream()
                .filter(inTouch)
                .filter(node -> syncNanos(node, now) <= consensus.speed().typicalSync() / TIMES_AS_FAST)
                .filter(node -> consensus.chosenThrough(node).number() + inFlight
                        >= consensus.chosenThrough().number())
                .min(Comparator.comparingLong(node -> syncNanos(node, now)));
        if (faster.isPresent()) {
            notBefore = Optional.of(now + heartbeatsToWait * heartbeat);
            heartbeatsToWait = Math.min(HEARTBEATS_AT_MOST, 2 * heartbeatsToWait);
        }
        return faster;
    }

    /** How long a sync takes on a voter's disk, in nanoseconds; very long if it has not said so lately. */
    private long syncNanos(NodeId voter, long now) {
        return reports.of(voter, now).map(PeerMessage.Report::syncNanos).orElse(Long.MAX_VALUE);
    }
}

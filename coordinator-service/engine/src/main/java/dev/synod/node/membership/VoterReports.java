package dev.synod.node.membership;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.Report;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the voters have lately reported to this president. */
public final class VoterReports {

    /** A report counts for this many heartbeat intervals. A voter reports every ten. */
    private static final int HEARTBEATS_TO_TRUST = 30;

    private record Received(Report report, long at) {}

    /** The time in which a voter was heard again and again, but sent no report. */
    private record Missing(long from, long to) {}

    private final long trusted;
    private final Map<NodeId, Received> newest = new TreeMap<>();
    private final Map<NodeId, Missing> missing = new TreeMap<>();

    public VoterReports(NodeSettings settings) {
        trusted = HEARTBEATS_TO_TRUST * settings.heartbeat().toNanos();
    }

    public void onReport(NodeId from, Report report, long now) {
        newest.put(from, new Received(report, now));
        missing.remove(from);
    }

    /** Returns the newest report of a voter; empty if it was silent for a while. */
    Optional<Report> of(NodeId voter, long now) {
        return Optional.ofNullable(newest.get(voter))
                .filter(received -> now - received.at() <= trusted)
                .map(Received::report);
    }

    /**
     * Call this at each heartbeat. A node that only learns is not heard at each of them.
     *
     * @param expected the other voters that this node hears; none if it does not preside
     */
    public void expect(List<NodeId> expected, long now) {
        missing.values().removeIf(time -> now - time.to() > trusted);
        for (var voter : expected) {
            missing.merge(voter, new Missing(now, now), (earlier, latest) -> new Missing(earlier.from(), latest.to()));
        }
    }

    /** How long a voter has been heard without a report; zero until that is unusual. It reports only if it votes. */
    public Duration missingFor(NodeId voter) {
        return Optional.ofNullable(missing.get(voter))
                .map(time -> time.to() - time.from())
                .filter(nanos -> nanos > trusted)
                .map(Duration::ofNanos)
                .orElse(Duration.ZERO);
    }

    /** Returns the newest report of each node that has ever sent one, however old it is. */
    Stream<Report> all() {
        return newest.values().stream().map(Received::report);
    }
}

package dev.synod.node.membership;

import dev.synod.node.observer.ObserverFeed;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What the president knows about the releases of the other nodes, and up to which feature level the cluster can go. An
 * observer never stops an upgrade: without the level it applies nothing, and says so. Spec: {@code Upgrade.tla}.
 */
public final class Upgrade {

    private final NodeSettings settings;
    private final ObserverFeed observers;
    private final VoterReports reports;

    public Upgrade(NodeSettings settings, ObserverFeed observers, VoterReports reports) {
        this.settings = settings;
        this.observers = observers;
        this.reports = reports;
    }

    /** Why the level cannot be raised now, and the remedy; empty if it can, or if no voter supports a higher one. */
    Optional<String> obstacle(Configuration members, long now) {
        var voters = members.voters().nodes();
        var silent = voters.stream().filter(voter -> supported(voter, now).isEmpty()).findFirst();
        if (silent.isPresent()) {
            return Optional.of("node " + silent.get() + " has not said which release it runs. Start it first, or remove"
                    + " it");
        }
        int newest = voters.stream().mapToInt(voter -> supported(voter, now).orElseThrow()).max().orElseThrow();
        return common(members, now) > members.level() || newest <= members.level()
                ? Optional.empty()
                : voters.stream()
                        .filter(voter -> supported(voter, now).orElseThrow() <= members.level())
                        .findFirst()
                        .map(voter -> "node " + voter + " runs an older release, which supports only feature level "
                                + supported(voter, now).orElseThrow() + ". Start the newer release on it first");
    }

    /** The highest level that all voters support. Call this only if there is no {@link #obstacle}. */
    int common(Configuration members, long now) {
        return members.voters().nodes().stream()
                .mapToInt(voter -> supported(voter, now).orElse(members.level()))
                .min()
                .orElse(members.level());
    }

    /** The observers that support less than {@code level}, as far as they are known. */
    SortedSet<NodeId> leftBehind(int level) {
        var behind = new TreeSet<NodeId>();
        observers.levels().older().forEach((node, supported) -> add(node, supported, level, behind));
        reports.all()
                .forEach(report -> report.levels().older().forEach((node, supported) ->
                        add(node, supported, level, behind)));
        return behind;
    }

    private static void add(NodeId node, int supported, int level, SortedSet<NodeId> behind) {
        if (supported < level) {
            behind.add(node);
        }
    }

    /** Whether a voter has lately reported to this president, which it does only while it can vote. */
    boolean hasReported(NodeId voter, long now) {
        return supported(voter, now).isPresent();
    }

    private Optional<Integer> supported(NodeId voter, long now) {
        return voter.equals(settings.self())
                ? Optional.of(settings.level())
                : reports.of(voter, now).map(report -> report.levels().own());
    }
}

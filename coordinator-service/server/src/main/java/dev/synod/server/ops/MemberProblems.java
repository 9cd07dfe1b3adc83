package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds nodes that the settings name as members, but that the cluster has never had. Their operator believes in voters
 * that do not exist. This happens if a cluster of one starts again with three members in its settings.
 */
public final class MemberProblems implements ProblemService.Source {

    private static final Logger LOG = LoggerFactory.getLogger(MemberProblems.class);

    private final Set<NodeId> named;
    private final Supplier<NodeStatus> node;
    private boolean hasLooked;

    /** @param named the nodes in {@code synod.cluster.members}; empty for an observer, which may name observers */
    public MemberProblems(Set<NodeId> named, Supplier<NodeStatus> node) {
        this.named = Set.copyOf(named);
        this.node = node;
    }

    @Override
    public List<Item> problems() {
        var status = node.get();
        var cluster = status.membership().configuration();
        var unknown = named.stream()
                .filter(id -> !cluster.isMember(id) && !cluster.removed().contains(id))
                .sorted()
                .toList();
        if (unknown.isEmpty() || !status.ready()) { // a node that is behind may not know the newest members
            return List.of();
        }
        return List.of(new Item(
                "members-differ",
                Severity.warning,
                "synod.cluster.members names the nodes " + unknown + ", but they do not vote: the cluster's members"
                        + " are " + cluster.members().keySet() + ". The setting does not change an existing cluster.",
                Optional.of("Add each of them with synod members add ID HOST:PORT, or correct the setting."),
                Optional.empty()));
    }

    /** Logs the problem, if it exists when the node is first ready. Only one thread may call this. */
    public void look() {
        if (!hasLooked && node.get().ready()) {
            hasLooked = true;
            problems().forEach(problem ->
                    LOG.warn("node={} {} {}", node.get().self(), problem.text(), problem.remedy().orElse("")));
        }
    }
}

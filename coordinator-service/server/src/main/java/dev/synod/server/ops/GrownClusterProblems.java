package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.node.port.NodeStatus;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Warns if a cluster has grown, but its first node still has the settings of a cluster of one.
 *
 * @param wouldFound whether this node would found a cluster of one if it had no data
 */
public record GrownClusterProblems(boolean wouldFound, Supplier<NodeStatus> node) implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        var status = node.get();
        if (!wouldFound || status.membership().configuration().members().size() < 2) {
            return List.of();
        }
        return List.of(new Item(
                "may-found-again",
                Severity.warning,
                "The cluster has grown, but node " + status.self() + " has the settings of a cluster of one. If it"
                        + " loses its disk, it founds a second cluster.",
                Optional.of("Remove synod.cluster.alone, name all members in synod.cluster.members, and restart it."),
                Optional.empty()));
    }
}

package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.paxos.NodeId;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Lists the peers that refuse this node, or whose certificate it refuses. They would otherwise seem to be down.
 *
 * @param refusals returns for each such peer who refuses, and why
 */
public record RefusalProblems(Supplier<SortedMap<NodeId, String>> refusals) implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        return refusals.get().entrySet().stream()
                .map(refusal -> new Item(
                        "peer-refusal",
                        Severity.warning,
                        "Node " + refusal.getKey() + " runs, but " + refusal.getValue(),
                        Optional.of("Compare the settings, data directories and certificates of the two nodes. This"
                                + " node keeps trying."),
                        Optional.empty()))
                .toList();
    }
}

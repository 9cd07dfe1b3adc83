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
 * Lists the peers that refuse this node. They would otherwise look as if they were down.
 *
 * @param refusals returns each such peer's reason
 */
public record RefusalProblems(Supplier<SortedMap<NodeId, String>> refusals) implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        return refusals.get().entrySet().stream()
                .map(refusal -> new Item(
                        "peer-refuses",
                        Severity.warning,
                        "Node " + refusal.getKey() + " runs, but refuses this node: " + refusal.getValue(),
                        Optional.of("Compare the settings, data directories and certificates of the two nodes. This"
                                + " node keeps trying."),
                        Optional.empty()))
                .toList();
    }
}

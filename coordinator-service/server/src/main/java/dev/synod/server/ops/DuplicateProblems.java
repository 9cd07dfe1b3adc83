package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.paxos.NodeId;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Lists the members that run twice, as after a data directory was copied. At any moment, each seems connected. */
public record DuplicateProblems(Supplier<List<NodeId>> nodes) implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        return nodes.get().stream()
                .map(node -> new Item(
                        "node-duplicated",
                        Severity.error,
                        "Two processes run as node " + node + ". If one has a copy of the other's data directory,"
                                + " both vote, and neither knows the votes of the other.",
                        Optional.of("Stop both. Then add a node with a new id and an empty data directory, and remove"
                                + " node " + node + "."),
                        Optional.empty()))
                .toList();
    }
}

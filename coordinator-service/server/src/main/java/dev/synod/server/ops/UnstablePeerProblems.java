package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.paxos.NodeId;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Lists the peers whose connections fall silent again and again. At any moment, they seem to be connected. */
public record UnstablePeerProblems(Supplier<List<NodeId>> peers) implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        return peers.get().stream()
                .map(peer -> new Item(
                        "peer-unstable",
                        Severity.warning,
                        "Node " + peer + " accepts connections, but they fall silent again and again.",
                        Optional.of("If neither node pauses, the network may drop large packets: check its MTU."),
                        Optional.empty()))
                .toList();
    }
}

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

/**
 * Says why a joining member gets no vote if its address is wrong. It connects by itself and learns, so it seems well.
 *
 * @param unreached the peers to which this node has failed to connect for some seconds
 * @param reachedBy the nodes that have connected to this one
 */
public record UnreachedMemberProblems(
        Supplier<NodeStatus> node, Supplier<List<NodeId>> unreached, Supplier<Optional<Set<NodeId>>> reachedBy)
        implements ProblemService.Source {

    @Override
    public List<Item> problems() {
        var status = node.get();
        var cluster = status.membership().configuration();
        return cluster.members().entrySet().stream()
                .filter(member -> cluster.joining().equals(Optional.of(member.getKey())))
                .flatMap(member -> whoFails(status, member.getKey()).stream()
                        .map(voter -> problem(voter, member.getKey(), member.getValue().address())))
                .toList();
    }

    /** The joining member does not know which voters run, except for the president. */
    private Optional<NodeId> whoFails(NodeStatus status, NodeId joining) {
        return joining.equals(status.self())
                ? status.president().filter(president -> !reachedBy.get().orElse(Set.of()).contains(president))
                : Optional.of(status.self()).filter(_ -> unreached.get().contains(joining));
    }

    private static Item problem(NodeId voter, NodeId joining, String address) {
        return new Item(
                "member-unreached",
                Severity.warning,
                "Node " + voter + " does not reach the new member " + joining + " at " + address
                        + ", so that member gets no vote.",
                Optional.of("Start it, and let all voters reach that address. If the address is wrong, run synod"
                        + " members remove " + joining + ", and add a node with a new id and an empty data directory."),
                Optional.empty());
    }
}

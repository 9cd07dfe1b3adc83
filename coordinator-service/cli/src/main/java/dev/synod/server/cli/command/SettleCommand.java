package dev.synod.server.cli.command;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Makes the given nodes the members of the cluster, and returns when that is done. */
@Command(
        name = "settle",
        description = {
            "Makes the nodes at these addresses the members. It adds the missing ones, one at a time, and waits until "
                    + "each votes. Then it removes all others; those that are down or still joining go first of all. "
                    + "If the nodes are the members already, it changes nothing.",
            "",
            "A missing node must run, and its API must have the port of --url: settle asks the node for its id. "
                    + "It removes nobody until all missing nodes have answered. It cannot check their peer ports: a "
                    + "node whose synod.peer.advertised differs gets no vote."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:these nodes are the members", "77:not settled; the message says why"})
final class SettleCommand extends MembersGoalCommand {

    @Option(names = "--if-surplus", description = "changes nothing unless a member must be removed")
    private boolean ifSurplus;

    /** The order of removals. The cluster refuses to remove a member before one that adds less to a quorum. */
    private enum Turn {
        JOINING,
        DOWN,
        BEHIND,
        VOTING,
        ASKED;

        static Turn of(JsonNode member, JsonNode asked) {
            if (joins(member)) {
                return JOINING;
            }
            return switch (member.path("state").asString()) {
                case "unreachable" -> DOWN;
                case "catching-up" -> BEHIND;
                default -> member.path("id").equals(asked) ? ASKED : VOTING;
            };
        }
    }

    @Override
    Step step(InstanceClient instance, HttpReply reply, List<String> addresses) throws IOException {
        var members = reply.json().path("members");
        var surplus = members.valueStream().filter(member -> !addresses.contains(addressOf(member))).toList();
        if (ifSurplus && surplus.isEmpty()) {
            return new Step.Settled(reply);
        }
        var missing = new LinkedHashMap<Integer, String>();
        for (var address : addresses) {
            if (members.valueStream().map(SettleCommand::addressOf).noneMatch(address::equals)) {
                int id = newId(instance, address, members);
                if (missing.put(id, address) != null) {
                    return new Step.Unsettled("two of the addresses are on the host of node " + id + ". Name it once");
                }
            }
        }
        for (var member : members) {
            if (joins(member) && !surplus.contains(member)) { // until it votes, the cluster refuses all other changes
                return waitingFor(member);
            }
        }
        var removal = removeNext(instance, surplus, missing.isEmpty());
        if (removal.isPresent()) {
            return removal.get();
        }
        if (!missing.isEmpty()) {
            return add(instance, missing.firstEntry().getValue(), missing.firstEntry().getKey());
        }
        var change = reply.json().path("changes").valueStream().findFirst();
        return change.map(SettleCommand::waitingFor).orElseGet(() -> new Step.Settled(reply));
    }

    private static Step waitingFor(JsonNode node) {
        return new Step.Unsettled("waiting for node " + node.path("id").asString());
    }

    private static boolean joins(JsonNode member) {
        return !member.path("role").asString().equals("voter");
    }

    /** Empty if it is nobody's turn: members that work stay until all missing nodes are added. */
    private static Optional<Step> removeNext(InstanceClient instance, List<JsonNode> surplus, boolean areAllAdded)
            throws IOException {
        if (surplus.isEmpty()) {
            return Optional.empty();
        }
        var self = instance.get("/v1/cluster", WITHIN).json().path("self");
        var next = Collections.min(surplus, Comparator.comparing(member -> Turn.of(member, self)));
        if (!areAllAdded && Turn.of(next, self).compareTo(Turn.DOWN) > 0) {
            return Optional.empty();
        }
        var id = next.path("id");
        var removed = instance.delete(MEMBERS + "/" + id.asString(), WITHIN);
        return Optional.of(removed.ok() && id.equals(self)
                ? new Step.Left(areAllAdded && surplus.size() == 1)
                : after("removing node " + id.asString() + " at " + addressOf(next), removed));
    }

    private static String addressOf(JsonNode member) {
        return member.path("address").asString();
    }

    /**
     * Asks a node for its id. A mistyped address must be noticed before a member is removed, which cannot be undone.
     *
     * @throws IOException if the node does not tell its id, or if that is a member's, or of another cluster
     */
    private static int newId(InstanceClient instance, String address, JsonNode members) throws IOException {
        var there = instance.at(address).get("/v1/cluster", WITHIN);
        if (!there.ok()) {
            throw new IOException(address + " answered " + there.summary());
        }
        var here = instance.get("/v1/cluster", WITHIN);
        if (!here.ok()) {
            throw new IOException(here.summary());
        }
        var cluster = here.json().path("clusterId");
        if (!there.json().path("clusterId").equals(cluster)) {
            throw new IOException(address + " belongs to the cluster " + there.json().path("clusterId")
                    + ". Start a new node there with synod.cluster.id=" + cluster.asString());
        }
        int id = there.json().path("self").asInt();
        for (var member : members) {
            if (member.path("id").asInt() == id) {
                throw new IOException(address + " is the host of node " + id + ", which is a member at "
                        + addressOf(member) + ". Write the addresses of members as synod members shows them");
            }
        }
        return id;
    }

    private static Step add(InstanceClient instance, String address, int id) throws IOException {
        var added = instance.post(MEMBERS, Map.of("id", id, "address", address), WITHIN);
        return after("adding node " + id + " at " + address, added);
    }

    private static Step after(String change, HttpReply reply) {
        return new Step.Unsettled(reply.ok() ? change : change + ": " + reply.summary());
    }
}
